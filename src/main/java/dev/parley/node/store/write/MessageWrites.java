package dev.parley.node.store.write;

import static dev.parley.node.store.rows.Verdict.accepted;
import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.inbox.InboxRows;
import dev.parley.node.store.retention.IndexedMessage;
import dev.parley.node.store.retention.ReclaimableSpace;
import dev.parley.node.store.retention.RetractedMessages;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.ConflictOrder;
import dev.parley.node.store.rows.DeferredMessages;
import dev.parley.node.store.rows.DirectiveRows;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.node.store.rows.Tag;
import dev.parley.node.store.rows.Verdict;
import dev.parley.node.store.rows.Visibility;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.records.MentionHint;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.sync.Fingerprint;
import java.util.List;
import org.rocksdb.RocksDBException;

/// Deduplicates, authorizes and stores messages, on the writer's thread.
///
/// A client's message gets its HLC timestamp here, and is rejected unless its author may send to
/// the chat. A peer's message is stored without that check, because the op that authorizes it may
/// arrive later; [Visibility] filters it on read.
///
/// Of two copies, the one with the lowest (hlc, origin, sig) wins. A message that erases another
/// acts as a tombstone: its target is deleted, or rejected if it arrives later.
final class MessageWrites {

  /// Adds a row to the arrival log.
  private interface Log {
    void add(Message message, long tag, long other) throws RocksDBException;
  }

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
    if (DirectiveRows.isErased(database, message)) {
      return Outcome.refused(message.key(), Refusal.ERASED);
    }
    if (source == Source.REPLICA) {
      return add(message, isVisible(message));
    }
    Message stamped = message.withHlc(clock.tick());
    return authorize(stamped).outcome(message.key(), () -> add(stamped, true));
  }

  /// Whether members see the message already; otherwise a later op may make it visible.
  private boolean isVisible(Message message) throws RocksDBException {
    if (message.kind() == ChatKind.DM) {
      return true;
    }
    batch.flushIfTouched(message.chat());
    return Visibility.isVisible(database, message);
  }

  private Outcome add(Message message, boolean visible) throws RocksDBException {
    // Delete the erased messages before storing their tombstone. In the reverse order, a crash in
    // between would leave them stored.
    for (Hash id : message.directive().erases()) {
      erase(id, message);
    }
    Outcome stored = store(message);
    announce(message, visible, batch::arrived);
    return stored;
  }

  /// Deletes a message if it is stored, and if `by` may erase it.
  private void erase(Hash id, Message by) throws RocksDBException {
    batch.flushIfTouched(id);
    IndexedMessage held = IndexedMessage.find(database, id);
    if (held != null
        && held.message().author().equals(by.author())
        && held.message().chat().equals(by.chat())
        && held.message().directive().isErasable()) {
      ReclaimableSpace.add(database, held.seen().bytes());
      RetractedMessages.add(database, 1);
      held.delete(batch, inbox);
    }
  }

  private static void announce(Message message, boolean visible, Log log) throws RocksDBException {
    List<Address> to = message.directive().to();
    if (MentionHint.isForAll(message)) {
      log.add(message, Tag.group(message.chat()), Tag.NONE);
    } else if (!to.isEmpty()) {
      // An arrival has room for two tags.
      for (int i = 0; i < to.size(); i += 2) {
        log.add(
            message, Tag.user(to.get(i)), i + 1 < to.size() ? Tag.user(to.get(i + 1)) : Tag.NONE);
      }
    } else if (message.kind() == ChatKind.DM) {
      log.add(message, Tag.user(message.author()), Tag.user(requireNonNull(message.peer())));
    } else {
      log.add(message, visible ? Tag.group(message.chat()) : Tag.NONE, Tag.NONE);
    }
  }

  /// Checks permissions. Dialogs need no check: their id is derived from both users.
  private Verdict authorize(Message message) throws RocksDBException {
    if (message.kind() == ChatKind.DM) {
      return accepted();
    }
    batch.flushIfTouched(message.chat());
    return groups.authorize(message.chat(), message.kind(), message.author(), Group::maySend);
  }

  private Outcome applyKnown(Message message, IndexEntry seen, Source source)
      throws RocksDBException {
    if (source == Source.LOCAL || message.hlc() > seen.hlc()) {
      return Outcome.known(message.key(), seen.hlc());
    }
    byte[] key = MessageKeys.of(message.key(), seen);
    Message held = MessageValue.read(key, requireNonNull(database.get(Column.MESSAGES, key)));
    if (ConflictOrder.ORDER.compare(message, held) >= 0) {
      return Outcome.known(message.key(), seen.hlc());
    }
    batch.write();
    boolean visible = isVisible(message);
    boolean wasDeferred = new DeferredMessages(database, batch).contains(held);
    new IndexedMessage(held, seen).delete(batch, inbox);
    Outcome stored = store(message);
    if (wasDeferred) {
      // The new timestamp may be within the author's membership.
      batch.arrived(message);
    }
    if (message.hlc() < held.hlc()) {
      announce(message, visible, batch::restamped);
    }
    return stored;
  }

  private Outcome store(Message message) throws RocksDBException {
    byte[] key = MessageKeys.message(MessageKeys.keyPrefix(message), message.hlc(), message.key());
    inbox.accept(message);
    batch.touch(message.key());
    message.directive().erases().forEach(batch::touch);
    batch.put(Column.MESSAGES, key, MessageValue.encode(message));
    batch.index(message, MessageKeys.indexed(message), Fingerprint.of(message));
    DirectiveRows.add(batch, message);
    inbox.arrived(message, key);
    return Outcome.stored(message.key(), message.hlc());
  }
}
