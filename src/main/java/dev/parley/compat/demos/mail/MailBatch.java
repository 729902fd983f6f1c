package dev.parley.compat.demos.mail;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.DatabaseLayout.Family;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatchWithIndex;

/// An atomic write batch of the mail store. Its reads see its own uncommitted writes.
final class MailBatch implements AutoCloseable {

  /// The kinds of counters in [MailColumn#COUNTERS]. The key is this character and a name.
  enum Counted {
    /// Counts a sender's undelivered messages.
    SENT('s'),
    /// Counts the messages in a recipient's queue. The mark is a lower bound on their sequence
    /// numbers.
    BOX('b'),
    /// Counts a conversation's messages. The mark is the time of the latest.
    CONVERSATION('p'),
    /// Counts a realm's names that have a value. The mark is a lower bound on their order numbers.
    VALUES('f'),
    /// Holds the last order number assigned to a value, in the mark.
    LAST_ORDER('k');

    private final byte letter;

    Counted(char letter) {
      this.letter = (byte) letter;
    }

    byte[] key(byte[] name) {
      return ByteBuffer.allocate(1 + name.length).put(letter).put(name).array();
    }
  }

  /// A count, with a position marker whose meaning depends on [Counted]. A zero counter is not
  /// stored.
  record Counter(int count, long mark) {

    static final Counter NONE = new Counter(0, 0);

    static Counter decode(byte @Nullable [] row) {
      return row == null
          ? NONE
          : new Counter(ByteBuffer.wrap(row).getInt(), ByteBuffer.wrap(row).getLong(4));
    }

    byte[] encode() {
      return ByteBuffer.allocate(12).putInt(count).putLong(mark).array();
    }

    Counter plus(int change) {
      return new Counter(Math.max(0, count + change), mark);
    }

    Counter marked(long newMark) {
      return new Counter(count, newMark);
    }
  }

  private final Database database;
  private final WriteBatchWithIndex rows = new WriteBatchWithIndex(true);

  MailBatch(Database database) {
    this.database = database;
  }

  byte @Nullable [] get(Family family, byte[] key) throws RocksDBException {
    return database.get(rows, family, key);
  }

  void put(Family family, byte[] key, byte[] value) throws RocksDBException {
    rows.put(database.handle(family), key, value);
  }

  void delete(Family family, byte[] key) throws RocksDBException {
    rows.delete(database.handle(family), key);
  }

  /// An iterator over a column including this batch. The caller closes it.
  RocksIterator scan(Family family) {
    return database.scan(rows, family);
  }

  Counter counter(Counted what, byte[] name) throws RocksDBException {
    return Counter.decode(get(MailColumn.COUNTERS, what.key(name)));
  }

  void counter(Counted what, byte[] name, Counter value) throws RocksDBException {
    if (value.count() == 0) {
      delete(MailColumn.COUNTERS, what.key(name));
    } else {
      put(MailColumn.COUNTERS, what.key(name), value.encode());
    }
  }

  void write() throws RocksDBException {
    if (rows.count() > 0) {
      database.write(rows);
    }
  }

  void clear() {
    rows.clear();
  }

  @Override
  public void close() {
    rows.close();
  }
}
