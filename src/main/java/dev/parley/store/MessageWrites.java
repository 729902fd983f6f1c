package dev.parley.store;

import dev.parley.bus.Outcome;
import dev.parley.bus.Refusal;
import dev.parley.bus.Submission.Source;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Domain;
import dev.parley.protocol.HybridClock;
import dev.parley.protocol.Message;
import dev.parley.protocol.sync.Fingerprint;
import dev.parley.store.db.Database;
import dev.parley.store.inbox.InboxRows;
import dev.parley.store.rows.Batch;
import dev.parley.store.rows.Column;
import dev.parley.store.rows.ConflictOrder;
import dev.parley.store.rows.GroupRows;
import dev.parley.store.rows.IndexEntry;
import dev.parley.store.rows.MessageKeys;
import dev.parley.store.rows.MessageValue;
import dev.parley.store.rows.Tag;
import dev.parley.store.rows.Visibility;
import org.rocksdb.RocksDBException;

/** Applies messages. Of two copies the one with the lowest (hlc, origin, sig) is kept. */
final class MessageWrites {

  private final Database database;
  private final Batch batch;
  private final HybridClock clock;
  private final GroupRows groups;
  private final InboxRows inbox;

  MessageWrites(Database database, Batch batch, HybridClock clock, InboxRows inbox) {
    this.database = database;
    this.batch = batch;
    this.clock = clock;
    this.groups = new GroupRows(database);
    this.inbox = inbox;
  }

  Outcome apply(Message message, Source source) throws RocksDBException {
    batch.flushIfTouched(message.key());
    byte[] seen = database.get(Column.SEEN_MSG, message.key().view());
    if (seen != null) {
      return applyKnown(message, IndexEntry.of(seen), source);
    }
    if (source == Source.REPLICA) {
      return store(message, isVisible(message));
    }
    Message stamped = message.stamped(clock.tick());
    Refusal refusal = authority(stamped);
    return refusal == null ? store(stamped, true) : Outcome.refused(message.key(), refusal);
  }

  /** Whether members see the message already; otherwise a later op may make it visible. */
  private boolean isVisible(Message message) throws RocksDBException {
    if (message.kind() == ChatKind.DM) {
      return true;
    }
    batch.flushIfTouched(message.chat());
    return Visibility.isVisible(database, message);
  }

  private Outcome store(Message message, boolean visible) throws RocksDBException {
    Outcome stored = store(message);
    if (message.kind() == ChatKind.DM) {
      batch.arrived(message, Tag.user(message.author()), Tag.user(message.peer()));
    } else if (visible) {
      batch.arrived(message, Tag.group(message.chat()), Tag.NONE);
    } else {
      batch.arrived(message);
    }
    return stored;
  }

  /** Checks permissions. Dialogs need no check: their id is derived from both users. */
  private Refusal authority(Message message) throws RocksDBException {
    if (message.kind() == ChatKind.DM) {
      return null;
    }
    batch.flushIfTouched(message.chat());
    return groups.refusalToWrite(message.chat(), message.kind(), message.author());
  }

  private Outcome applyKnown(Message message, IndexEntry seen, Source source)
      throws RocksDBException {
    if (source == Source.LOCAL || message.hlc() > seen.hlc()) {
      return Outcome.known(message.key(), seen.hlc());
    }
    byte[] key = MessageKeys.of(message.key(), seen);
    Message held = MessageValue.decode(key, database.get(Column.MESSAGES, key));
    if (ConflictOrder.ORDER.compare(message, held) >= 0) {
      return Outcome.known(message.key(), seen.hlc());
    }
    batch.write();
    batch.delete(Column.MESSAGES, key);
    batch.unindex(Domain.MESSAGES, message.key(), seen);
    inbox.leaves(held, key);
    return store(message);
  }

  private Outcome store(Message message) throws RocksDBException {
    byte[] place = MessageKeys.place(message);
    inbox.accept(message);
    batch.touch(message.key());
    batch.put(
        Column.MESSAGES,
        MessageKeys.message(place, message.hlc(), message.key()),
        MessageValue.encode(message));
    batch.index(message, place, Fingerprint.of(message));
    if (message.kind() == ChatKind.DM) {
      inbox.arrived(message);
    }
    return Outcome.stored(message.key(), message.hlc());
  }
}
