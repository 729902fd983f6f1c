package dev.parley.node.store.write;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.group.MemberWrites;
import dev.parley.node.store.inbox.InboxRows;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// How the store keeps one kind of record. Writing, reading for peers, verifying and repairing all
/// go through this table, so they work for every kind that has one.
public sealed interface RecordTable {

  static RecordTable of(Domain domain) {
    return switch (domain) {
      case MESSAGES -> new Messages(domain, Column.MESSAGES);
      case MEMBERS -> new Members(domain, Column.MEMBERS);
      case IDENTITY -> new Identities(domain, Column.IDENTITY);
      case READS -> new ReadMarks(domain, Column.READS);
      case FILES -> new Files(domain, Column.FILES);
    };
  }

  Domain domain();

  /// The column of the records. Their index by key is in [Column#seen].
  Column column();

  /// The key of the row to which an index entry leads.
  byte[] rowKey(Hash key, IndexEntry entry);

  /// The canonical encoding of the record in a row.
  default byte[] encoded(byte[] rowKey, byte[] value) {
    return value;
  }

  /// The record in a row, with its key computed anew; null if the row has derived data.
  default @Nullable SignedRecord decode(byte[] rowKey, byte[] value) {
    return RecordCodec.decode(domain(), value);
  }

  Writer writer(WriteContext context);

  /// Adds a record to the batch, unless it is known or refused.
  interface Writer {
    Outcome apply(SignedRecord record, Source source) throws RocksDBException;
  }

  /// The state shared by the writers of all kinds.
  record WriteContext(
      Database database, Batch batch, HybridClock clock, InboxRows inbox, MemberWrites groups) {}

  /// The table of messages, which are stored in a more compact form than their wire encoding.
  record Messages(Domain domain, Column column) implements RecordTable {

    @Override
    public byte[] rowKey(Hash key, IndexEntry entry) {
      return MessageKeys.of(key, entry);
    }

    @Override
    public byte[] encoded(byte[] rowKey, byte[] value) {
      return RecordCodec.encode(MessageValue.read(rowKey, value));
    }

    @Override
    public SignedRecord decode(byte[] rowKey, byte[] value) {
      return MessageValue.decode(rowKey, value);
    }

    @Override
    public Writer writer(WriteContext context) {
      MessageWrites writes =
          new MessageWrites(context.database, context.batch, context.clock, context.inbox);
      return (record, source) -> writes.apply((Message) record, source);
    }
  }

  /// The table of membership ops, which share their column family with the derived group state.
  record Members(Domain domain, Column column) implements RecordTable {

    @Override
    public byte[] rowKey(Hash key, IndexEntry entry) {
      return GroupKeys.op(Hash.of(entry.keyPrefix()), key);
    }

    @Override
    public @Nullable SignedRecord decode(byte[] rowKey, byte[] value) {
      return rowKey[Hash.LENGTH] == GroupKeys.OP ? RecordCodec.decode(domain, value) : null;
    }

    @Override
    public Writer writer(WriteContext context) {
      return (record, source) -> context.groups.apply((MemberOp) record, source);
    }
  }

  /// The table of identities, with one row per user.
  record Identities(Domain domain, Column column) implements RecordTable {

    @Override
    public byte[] rowKey(Hash key, IndexEntry entry) {
      return entry.keyPrefix();
    }

    @Override
    public Writer writer(WriteContext context) {
      IdentityWrites writes = new IdentityWrites(context.database, context.batch, context.clock);
      return (record, source) -> writes.apply((Identity) record, source);
    }
  }

  /// The table of file records, in which a file's rows are adjacent.
  record Files(Domain domain, Column column) implements RecordTable {
    @Override
    public byte[] rowKey(Hash key, IndexEntry entry) {
      return entry.keyPrefix();
    }

    @Override
    public Writer writer(WriteContext context) {
      FileWrites writes = new FileWrites(context.database, context.batch, context.clock);
      return (record, source) -> writes.apply((FileRecord) record, source);
    }
  }

  /// The table of read marks, with one row per user and chat.
  record ReadMarks(Domain domain, Column column) implements RecordTable {

    @Override
    public byte[] rowKey(Hash key, IndexEntry entry) {
      return entry.keyPrefix();
    }

    @Override
    public Writer writer(WriteContext context) {
      ReadMarkWrites writes =
          new ReadMarkWrites(context.database, context.batch, context.clock, context.inbox);
      return (record, source) -> writes.apply((ReadMark) record, source);
    }
  }
}
