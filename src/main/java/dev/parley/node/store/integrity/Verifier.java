package dev.parley.node.store.integrity;

import static java.util.Objects.requireNonNull;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.HighWaterMark;
import dev.parley.node.store.db.Repair;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.db.TableFile;
import dev.parley.node.store.inbox.AcceptedChats;
import dev.parley.node.store.inbox.DialogRows;
import dev.parley.node.store.inbox.InboxKeys;
import dev.parley.node.store.retention.IndexedMessage;
import dev.parley.node.store.rows.Arrival;
import dev.parley.node.store.rows.AuthorCheck;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.DirectiveRows;
import dev.parley.node.store.rows.FileRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.node.store.rows.SyncIndex;
import dev.parley.node.store.write.RecordTable;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.sync.Fingerprint;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// Checks the consistency of a database: ids, fingerprints and keys of all records, the indexes by
/// key and by time, inboxes, groups, the bytes of each author, and the saved digests for sync. It
/// looks for the index rows of each record, and for the record of each index row.
public final class Verifier {

  /// Receives each error: where, and what is wrong.
  public interface Listener {
    void disagreement(String place, String problem);
  }

  public record Summary(long records, long derivedRows, long disagreements) {}

  private final Database database;
  private final Predicate<SignedRecord> signature;
  private final Listener listener;
  private final AuthorCheck authors;
  private long records;
  private long derivedRows;

  /// A running checksum of erased ids in messages, minus those in the index. It verifies the index
  /// in constant memory.
  private long erasersLeft;

  private long disagreements;

  private Verifier(Database database, Predicate<SignedRecord> signature, Listener listener) {
    this.database = database;
    this.signature = signature;
    this.listener = listener;
    authors = new AuthorCheck(database, (key, problem) -> report(Column.AUTHORS, key, problem));
  }

  /// Verifies a snapshot of a database, also while the node is running.
  ///
  /// @param signature verifies a record's signature, which takes most of the time
  public static Summary verify(
      StoreOptions options, Predicate<SignedRecord> signature, Listener listener) {
    long acknowledged = HighWaterMark.read(options.directory()).sequence();
    try (Database database = Database.openReadOnly(options, Column.LAYOUT)) {
      Verifier verifier = new Verifier(database, signature, listener);
      verifier.files(acknowledged);
      return verifier.run();
    }
  }

  /// Verifies the checksums of all tables, to find damage in unused rows, too.
  private void files(long acknowledged) {
    if (database.newest() < acknowledged) {
      report(
          "log", "lacks writes that were acknowledged: a start of the node recovers what it can");
    }
    if (!database.damage().isComplete()) {
      report("database", database.damage().warnings().getFirst().detail());
    }
    for (String table : database.tables().keySet()) {
      try {
        TableFile.verify(database.directory().resolve(table));
      } catch (RocksDBException e) {
        if (TableFile.isDamage(e)) {
          report(
              table,
              String.format(
                  Locale.ROOT,
                  "is damaged, run %s: %s",
                  Repair.command(database.directory()),
                  e.getMessage()));
        }
      }
    }
  }

  public static Summary verify(
      Database database, Predicate<SignedRecord> signature, Listener listener) {
    return new Verifier(database, signature, listener).run();
  }

  private Summary run() {
    List<RecordTable> tables = Stream.of(Domain.values()).map(RecordTable::of).toList();
    tables.forEach(table -> checkOf(table).run());
    for (RecordTable table : tables) {
      each(Column.seen(table.domain()), (key, value) -> seen(table, key, value));
    }
    each(Column.TIMELINE, this::timeline);
    each(Column.DIRECTIVES, this::directive);
    expect(
        erasersLeft == 0, Column.DIRECTIVES, new byte[0], "counts other deletes than are stored");
    each(Column.USER_INBOX, this::inbox);
    each(Column.ARRIVALS, this::arrival);
    if (disagreements == 0) {
      // Sums and digests are computed from the indexes, so they would repeat each disagreement.
      each(Column.AUTHORS, authors::row);
      authors.finish();
      SyncIndex.verify(database, (key, problem) -> report(Column.DIGESTS, key, problem));
    }
    return new Summary(records, derivedRows, disagreements);
  }

  /// Returns the check of a table's rows, and of the rows that are derived from them.
  private Runnable checkOf(RecordTable table) {
    return switch (table.domain()) {
      case MESSAGES -> this::messages;
      case MEMBERS -> this::groups;
      case FILES -> this::fileRecords;
      case IDENTITY, READS -> () -> rowsOfAuthors(table);
    };
  }

  void each(Column column, BiConsumer<byte[], byte[]> check) {
    byte[] key = {};
    try (RocksIterator rows = database.scanOnce(column)) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        key = rows.key();
        try {
          check.accept(key, rows.value());
        } catch (RuntimeException e) {
          report(column, key, "cannot be read: " + e.getMessage());
        }
      }
    } catch (StoreException e) {
      report(column, key, "is followed by rows that cannot be read: " + e.getMessage());
    }
  }

  void report(Column column, byte[] key, String problem) {
    report(column.columnName() + " " + Bytes.of(key), problem);
  }

  private void report(String place, String problem) {
    disagreements++;
    listener.disagreement(place, problem);
  }

  void expect(boolean condition, Column column, byte[] key, String problem) {
    if (!condition) {
      report(column, key, problem);
    }
  }

  /// Checks a record: its index by key, its index by time, and its signature.
  void record(SignedRecord record, Column column, byte[] key, byte[] keyPrefix) {
    records++;
    long fingerprint = Fingerprint.of(record);
    byte[] seen = database.get(Column.seen(record.domain()), record.key().view());
    byte[] wanted = IndexEntry.of(record, keyPrefix, fingerprint).encode();
    expect(seen != null, column, key, "has no index entry for its key " + record.key());
    expect(
        seen == null || Arrays.equals(seen, wanted),
        column,
        key,
        "differs from the index entry for its key " + record.key());
    byte[] time =
        database.get(Column.TIMELINE, Keys.timeline(record.domain(), record.hlc(), record.key()));
    expect(
        Arrays.equals(time, Keys.fingerprint(fingerprint)),
        column,
        key,
        "is not in the timeline with its fingerprint");
    expect(signature.test(record), column, key, "is not signed by its author");
    Hash accepted = AcceptedChats.acceptedBy(record);
    expect(
        accepted == null || isAccepted(record.author(), accepted),
        column,
        key,
        "is of a chat that its author has not accepted");
  }

  private boolean isAccepted(Address user, Hash chat) {
    return database.get(Column.USER_INBOX, InboxKeys.accepted(user, chat)) != null;
  }

  /// The expected row of a conversation in the inbox of `user`.
  byte[] inboxRow(Address user, byte list, long hlc, Hash chat) {
    return InboxKeys.row(user, isAccepted(user, chat) ? list : InboxKeys.REQUESTS, hlc, chat);
  }

  private void messages() {
    each(Column.MESSAGES, new Dialogs()::message);
  }

  private void fileRecords() {
    each(Column.FILES, new FileRecords()::row);
  }

  private void groups() {
    new GroupVerifier(database, this).run();
  }

  /// Verifies a column family whose keys begin with the author, and are the locators stored in the
  /// index.
  private void rowsOfAuthors(RecordTable table) {
    Column column = table.column();
    each(
        column,
        (key, value) -> {
          SignedRecord record = requireNonNull(table.decode(key, value));
          expect(Keys.startsWith(key, record.author().view()), column, key, "is of another user");
          record(record, column, key, key);
        });
  }

  private void seen(RecordTable table, byte[] key, byte[] value) {
    derivedRows++;
    Domain domain = table.domain();
    Column column = Column.seen(domain);
    IndexEntry seen = IndexEntry.of(value);
    authors.record(seen);
    Hash id = Hash.of(key);
    expect(
        database.get(Column.TIMELINE, Keys.timeline(domain, seen.hlc(), id)) != null,
        column,
        key,
        "is not in the timeline");
    byte[] rowKey = table.rowKey(id, seen);
    byte[] held = database.get(table.column(), rowKey);
    expect(held != null, column, key, "has no record");
    if (held != null) {
      expect(
          requireNonNull(table.decode(rowKey, held)).key().equals(id),
          column,
          key,
          "leads to another record");
    }
  }

  private void timeline(byte[] key, byte[] value) {
    derivedRows++;
    byte[] id = Keys.slice(key, 1 + Keys.HLC, Hash.LENGTH);
    byte[] found = database.get(Column.seen(Domain.of(key[0])), id);
    IndexEntry seen = found == null ? null : IndexEntry.of(found);
    expect(
        key.length == Keys.TIMELINE
            && seen != null
            && seen.hlc() == Keys.longAt(key, 1)
            && Arrays.equals(value, Keys.fingerprint(seen.fingerprint())),
        Column.TIMELINE,
        key,
        "has no such record");
  }

  private void directive(byte[] key, byte[] value) {
    derivedRows++;
    if (DirectiveRows.isCount(key)) {
      expect(value.length == Long.BYTES, Column.DIRECTIVES, key, "has no count");
      erasersLeft -= Keys.longAt(value, 0) * weight(key);
      return;
    }
    IndexedMessage held = IndexedMessage.find(database, DirectiveRows.idOf(key));
    expect(
        held != null
            && DirectiveRows.keysOf(held.message()).stream()
                .anyMatch(row -> Arrays.equals(row, key)),
        Column.DIRECTIVES,
        key,
        "has no such message");
    expect(value.length == 0, Column.DIRECTIVES, key, "has a value");
  }

  /// Returns a row's checksum weight, which is odd so that every change of a count changes the sum.
  private static long weight(byte[] row) {
    return 2L * Arrays.hashCode(row) + 1;
  }

  /// Checks only the format, because the record may have expired or been replaced.
  private void arrival(byte[] key, byte[] value) {
    derivedRows++;
    Arrival.of(key, value);
  }

  private void inbox(byte[] key, byte[] value) {
    derivedRows++;
    if (InboxKeys.listOf(key) == InboxKeys.ACCEPTED) {
      // The records that accepted the chat may have expired.
      boolean intact = Arrays.equals(value, InboxKeys.checksum(key));
      expect(intact, Column.USER_INBOX, key, "is damaged");
      return;
    }
    if (GroupVerifier.isGroup(value)) {
      return; // GroupVerifier compares these with the replay.
    }
    Address user = Keys.address(key, 0);
    Hash chat = InboxKeys.chatOf(key);
    if (key.length != InboxKeys.ROW_LENGTH || !chat.equals(Ids.dmChat(user, Address.of(value)))) {
      report(Column.USER_INBOX, key, "is not of a dialog of its user");
      return;
    }
    try (RocksIterator rows = database.within(Column.MESSAGES)) {
      expect(
          DialogRows.seekLatest(rows, chat)
              && Arrays.equals(
                  key, inboxRow(user, InboxKeys.DIALOGS, MessageKeys.hlcOf(rows.key()), chat)),
          Column.USER_INBOX,
          key,
          "is not where the dialog's latest message belongs");
    }
  }

  /// Checks the records of files. The first one of each file counts its size for the author.
  private final class FileRecords {
    private @Nullable FileRef last;

    private void row(byte[] key, byte[] value) {
      FileRecord file = FileRows.decode(value);
      expect(Arrays.equals(key, FileRows.key(file)), Column.FILES, key, "is not in its place");
      record(file, Column.FILES, key, key);
      if (!file.ref().equals(last)) {
        authors.file(file);
        last = file.ref();
      }
    }
  }

  /// Checks the inbox rows of dialogs, which the last message of each chat determines.
  private final class Dialogs {

    private void message(byte[] key, byte[] value) {
      Message message = MessageValue.decode(key, value);
      byte[] keyPrefix = MessageKeys.keyPrefix(message);
      byte[] wanted = MessageKeys.message(keyPrefix, message.hlc(), message.key());
      expect(Arrays.equals(key, wanted), Column.MESSAGES, key, "is not in its place");
      record(message, Column.MESSAGES, key, MessageKeys.indexed(message));
      for (byte[] row : DirectiveRows.keysOf(message)) {
        erasersLeft += DirectiveRows.isCount(row) ? weight(row) : 0;
        expect(
            database.get(Column.DIRECTIVES, row) != null,
            Column.MESSAGES,
            key,
            "lacks a row of its directive");
      }
      expect(
          !DirectiveRows.isErased(database, message),
          Column.MESSAGES,
          key,
          "is erased by another message");
      if (MessageKeys.isDialog(key) && isLatest(message)) {
        row(message.author(), requireNonNull(message.peer()), message, key);
        row(message.peer(), message.author(), message, key);
      }
    }

    private boolean isLatest(Message message) {
      try (RocksIterator rows = database.within(Column.MESSAGES)) {
        return DialogRows.seekLatest(rows, message.chat())
            && MessageKeys.hlcOf(rows.key()) == message.hlc();
      }
    }

    private void row(Address user, Address other, Message message, byte[] key) {
      byte[] row = inboxRow(user, InboxKeys.DIALOGS, message.hlc(), message.chat());
      byte[] peer = database.get(Column.USER_INBOX, row);
      expect(
          peer != null && Arrays.equals(peer, other.view()),
          Column.MESSAGES,
          key,
          String.format(
              Locale.ROOT,
              "with HLC timestamp %d is the latest of its dialog, but not in the inbox of %s",
              Hlc.physicalMs(message.hlc()),
              user));
    }
  }
}
