package dev.parley.compat.demos.mail;

import static dev.parley.compat.demos.mail.MailColumn.CONVERSATIONS;
import static dev.parley.compat.demos.mail.MailColumn.COUNTERS;
import static dev.parley.compat.demos.mail.MailColumn.LETTERS;
import static dev.parley.compat.demos.mail.MailColumn.QUEUE;
import static dev.parley.compat.demos.mail.MailColumn.VALUES;

import dev.parley.compat.demos.bus.LetterPage;
import dev.parley.compat.demos.bus.LetterPage.Kept;
import dev.parley.compat.demos.bus.LetterPage.Status;
import dev.parley.compat.demos.bus.MailClient;
import dev.parley.compat.demos.bus.MailQuery;
import dev.parley.compat.demos.bus.MailStats;
import dev.parley.compat.demos.bus.WaitingLetter;
import dev.parley.compat.demos.mail.MailBatch.Counted;
import dev.parley.compat.demos.mail.MailBatch.Counter;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreHealth;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Serves queries to the mail store. Thread-safe; blocks on disk I/O.
final class MailReads {

  /// A page of history ends with the message that reaches this size.
  private static final int HISTORY_BYTES = 1 << 20;

  /// The size limit for a page of an offline queue, which is sent to a client in one burst.
  private static final int QUEUE_BYTES = 128 << 10;

  private static final byte[] LAST_ID = new byte[MailKeys.ID];

  static {
    Arrays.fill(LAST_ID, (byte) -1);
  }

  private final Database database;
  private final AtomicLong logged;
  private final StoreHealth health;

  MailReads(Database database, AtomicLong logged, StoreHealth health) {
    this.database = database;
    this.logged = logged;
    this.health = health;
  }

  Object answer(MailQuery query) {
    return switch (query) {
      case MailQuery.Queue asked -> queue(asked);
      case MailQuery.History asked -> history(asked);
      case MailQuery.ValueOf asked -> value(asked);
      case MailQuery.Stats _ -> stats();
    };
  }

  private MailQuery.Letters queue(MailQuery.Queue asked) {
    byte[] box = MailKeys.box(asked.realm(), asked.to());
    Counter there = Counter.decode(database.get(COUNTERS, Counted.BOX.key(box)));
    if (there.count() == 0) {
      return new MailQuery.Letters(List.of());
    }
    List<WaitingLetter> letters = new ArrayList<>();
    int limit = Math.min(asked.limit(), MailClient.MAX_LETTERS);
    int bytes = 0;
    try (RocksIterator rows = database.scan(QUEUE)) {
      rows.seek(MailKeys.at(box, Math.max(there.mark(), asked.afterSequence() + 1)));
      while (rows.isValid()
          && letters.size() < limit
          && bytes < QUEUE_BYTES
          && Keys.startsWith(rows.key(), box)) {
        long sequence = Keys.longAt(rows.key(), MailKeys.NAME);
        LetterRow row = letter(sequence);
        if (row != null) {
          letters.add(waiting(sequence, row));
          bytes += row.letter().content().length();
        }
        rows.next();
      }
    }
    return new MailQuery.Letters(letters);
  }

  private static WaitingLetter waiting(long sequence, LetterRow row) {
    return new WaitingLetter(
        sequence,
        row.timeMs(),
        row.idText(),
        row.letter().from(),
        row.letter().hash(),
        row.letter().content());
  }

  /// Reads a message, which may have been deleted since the iterator was opened.
  private @Nullable LetterRow letter(long sequence) {
    byte[] row = database.get(LETTERS, MailKeys.sequence(sequence));
    return row == null ? null : LetterRow.decode(row);
  }

  private LetterPage history(MailQuery.History asked) {
    byte[] pair = MailKeys.pair(asked.realm(), asked.one(), asked.other());
    List<Kept> letters = new ArrayList<>();
    int limit = Math.min(asked.limit(), MailClient.MAX_LETTERS);
    int bytes = 0;
    try (RocksIterator rows = database.scan(CONVERSATIONS)) {
      seekBefore(rows, pair, asked);
      while (rows.isValid() && Keys.startsWith(rows.key(), pair)) {
        if (letters.size() >= limit || bytes >= HISTORY_BYTES) {
          return new LetterPage(letters, true);
        }
        long sequence = Keys.longAt(rows.value(), 0);
        LetterRow row = letter(sequence);
        if (row != null) {
          letters.add(kept(sequence, row));
          bytes += row.letter().content().length();
        }
        rows.prev();
      }
    }
    return new LetterPage(letters, false);
  }

  private static void seekBefore(RocksIterator rows, byte[] pair, MailQuery.History asked) {
    byte[] id = idOf(asked.beforeId());
    if (id == null) {
      rows.seekForPrev(MailKeys.conversation(pair, Math.max(0, asked.beforeMs() - 1), LAST_ID));
      return;
    }
    byte[] key = MailKeys.conversation(pair, asked.beforeMs(), id);
    rows.seekForPrev(key);
    if (rows.isValid() && Arrays.equals(rows.key(), key)) {
      rows.prev();
    }
  }

  private static byte @Nullable [] idOf(@Nullable String id) {
    try {
      return id == null ? null : LetterRow.id(UUID.fromString(id));
    } catch (IllegalArgumentException notOneOfOurs) {
      return null;
    }
  }

  private Kept kept(long sequence, LetterRow row) {
    byte[] box = MailKeys.box(row.letter().realm(), row.letter().to());
    Status status = Status.DELIVERED;
    if (row.wasAway()) {
      boolean waits = database.get(QUEUE, MailKeys.at(box, sequence)) != null;
      status = waits ? Status.QUEUED : Status.SENT;
    }
    return new Kept(
        row.idText(),
        row.timeMs(),
        row.letter().from(),
        row.letter().to(),
        row.letter().hash(),
        row.letter().content(),
        Bytes.of(row.record()),
        status);
  }

  private MailQuery.NameValue value(MailQuery.ValueOf asked) {
    byte[] realm = MailKeys.realm(asked.realm());
    byte[] box = MailKeys.box(asked.realm(), asked.name());
    byte[] row = database.get(VALUES, MailKeys.value(realm, box));
    return new MailQuery.NameValue(
        row == null ? null : Bytes.of(Keys.slice(row, Long.BYTES, row.length - Long.BYTES)));
  }

  private MailStats stats() {
    return new MailStats(
        database.property(LETTERS, "rocksdb.estimate-num-keys"),
        database.property(QUEUE, "rocksdb.estimate-num-keys"),
        logged.get(),
        health.isWritable(),
        health.warnings().with(database.damage()));
  }
}
