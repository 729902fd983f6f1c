package dev.parley.node.store.purge;

import dev.parley.base.MalformedException;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.group.MemberWrites;
import dev.parley.node.store.inbox.InboxKeys;
import dev.parley.node.store.inbox.InboxRows;
import dev.parley.node.store.purge.Sweep.Row;
import dev.parley.node.store.rows.AuthorBytes;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.DirectiveRows;
import dev.parley.node.store.rows.FileRows;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.node.store.rows.NodeIdCache;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// Deletes the purged records that a [Sweep] finds, with their derived rows.
final class Eraser {

  private record Taken(Row row, SignedRecord record) {}

  private final Database database;
  private final Batch batch;
  private final InboxRows inbox;
  private final MemberWrites groups;
  private final Purges.Context context;
  private final NodeIdCache origins = new NodeIdCache();

  /// Groups whose create is deleted, and whose derived rows a replay is going to delete.
  private final Set<Hash> ending = new HashSet<>();

  Eraser(
      Database database,
      Batch batch,
      InboxRows inbox,
      MemberWrites groups,
      Purges.Context context) {
    this.database = database;
    this.batch = batch;
    this.inbox = inbox;
    this.groups = groups;
    this.context = context;
  }

  /// Whether deleted groups still have derived rows, such as their title.
  boolean waitsForReplays() {
    ending.removeIf(
        chat -> database.get(Column.REPLAYS, chat.view()) == null || context.create(chat) != null);
    return !ending.isEmpty();
  }

  /// Deletes the purged records among these rows, and returns how many.
  ///
  /// @param before receives the records before they are deleted
  int erase(List<Row> rows, Purges purges, Consumer<List<SignedRecord>> before)
      throws RocksDBException {
    Map<Hash, Taken> byKey = new LinkedHashMap<>();
    for (Row row : rows) {
      SignedRecord record = decode(row);
      if (record != null && purges.covers(record, context)) {
        // Delete the create op first, so that no reader sees a group with only some of its ops.
        MemberOp create = record instanceof MemberOp op ? context.create(op.chat()) : null;
        if (create != null && purges.covers(create, context)) {
          byKey.putIfAbsent(create.key(), new Taken(row, create));
        }
        byKey.putIfAbsent(record.key(), new Taken(row, record));
      } else if (row.column() == Column.USER_INBOX) {
        forgetIfUnused(row.key(), purges);
      }
    }
    Collection<Taken> taken = byKey.values();
    before.accept(taken.stream().map(Taken::record).toList());
    // Count the records before deleting them, so that a crash cannot skip the compaction that
    // removes them from disk.
    PurgedRows.add(database, taken.size());
    Set<Hash> chats = new HashSet<>();
    for (Taken one : taken) {
      delete(one.row(), one.record(), chats);
    }
    batch.write();
    chats.forEach(batch::forgetMessages);
    return taken.size();
  }

  /// The record of a row; null if the row is derived, or damaged.
  private @Nullable SignedRecord decode(Row row) {
    try {
      return switch (row.column()) {
        case MESSAGES -> MessageValue.read(row.key(), row.value(), origins::of);
        case MEMBERS ->
            row.key()[GroupKeys.FORM] == GroupKeys.OP ? GroupRows.decode(row.value()) : null;
        case IDENTITY -> RecordCodec.decode(Domain.IDENTITY, row.value());
        case READS -> RecordCodec.decode(Domain.READS, row.value());
        case FILES -> FileRows.decode(row.value());
        default -> null;
      };
    } catch (MalformedException damaged) {
      // Skip the corrupt row, which must not stop the purge; `parley verify` reports it.
      return null;
    }
  }

  private void delete(Row row, SignedRecord record, Set<Hash> chats) throws RocksDBException {
    switch (record) {
      case MemberOp op -> {
        groups.delete(op);
        if (op.type() == OpType.CREATE) {
          groups.forgetGroup(op.chat());
          ending.add(op.chat());
        }
      }
      case Message message -> {
        inbox.leaves(message, row.key());
        DirectiveRows.remove(batch, message);
        chats.add(message.chat());
        deleteWithIndex(row, record);
      }
      case FileRecord _ -> {
        IndexEntry seen = indexEntryOf(record);
        if (seen == null) {
          batch.delete(row.column(), row.key());
        } else {
          new FileRows(database).delete(batch, record.key(), seen);
        }
      }
      case Identity _, ReadMark _ -> deleteWithIndex(row, record);
    }
  }

  private void deleteWithIndex(Row row, SignedRecord record) throws RocksDBException {
    IndexEntry seen = indexEntryOf(record);
    batch.delete(row.column(), row.key());
    if (seen != null) {
      batch.unindex(record.domain(), record.key(), seen);
    }
  }

  private @Nullable IndexEntry indexEntryOf(SignedRecord record) {
    byte[] seen = database.get(Column.seen(record.domain()), record.key().view());
    return seen == null ? null : IndexEntry.of(seen);
  }

  /// Deletes the mark that a user has accepted a chat, if the user has no record left in it.
  private void forgetIfUnused(byte[] key, Purges purges) throws RocksDBException {
    if (InboxKeys.listOf(key) != InboxKeys.ACCEPTED) {
      return;
    }
    Address user = Keys.address(key, 0);
    Hash chat = InboxKeys.chatOf(key);
    if (purges.chats().contains(chat)
        || purges.coversAuthor(user, context) && new AuthorBytes(database).of(user) == 0) {
      inbox.forgetAccepted(user, chat);
    }
  }
}
