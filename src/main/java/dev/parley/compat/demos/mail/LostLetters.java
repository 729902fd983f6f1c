package dev.parley.compat.demos.mail;

import dev.parley.compat.demos.bus.MailChange;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.DatabaseLayout.Family;
import dev.parley.node.store.db.LogBatch;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.rows.Keys;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// Salvages undelivered messages from beyond the corruption in a write-ahead log, and stores them
/// again.
final class LostLetters {

  private final long known;
  private final Map<Long, LetterRow> letters = new TreeMap<>();
  private final Set<Long> waiting = new HashSet<>();

  /// @param known the sequence of the last message that is not lost
  LostLetters(long known) {
    this.known = known;
  }

  /// Returns a listener that collects messages from write-ahead log batches.
  LogBatch.Listener of(Database database) {
    return (number, key, value) -> {
      Family family = database.family(number);
      if (family == MailColumn.LETTERS) {
        letter(Keys.longAt(key, 0), value);
      } else if (family == MailColumn.QUEUE) {
        long sequence = Keys.longAt(key, MailKeys.NAME);
        if (value == null) {
          waiting.remove(sequence);
        } else {
          waiting.add(sequence);
        }
      }
    };
  }

  private void letter(long sequence, byte @Nullable [] value) {
    if (value == null) {
      letters.remove(sequence);
    } else if (sequence > known) {
      letters.put(sequence, LetterRow.decode(value));
    }
  }

  /// Stores the salvaged messages, and returns their number.
  int post(MailWrites writes) {
    try {
      for (Map.Entry<Long, LetterRow> entry : letters.entrySet()) {
        boolean away = waiting.contains(entry.getKey());
        writes.apply(new MailChange.Post(entry.getValue().letter(), away, Integer.MAX_VALUE));
      }
      writes.write();
      return letters.size();
    } catch (RocksDBException e) {
      throw new StoreException("cannot write: " + e.getMessage(), e);
    }
  }
}
