package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Pieces;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.sync.Fingerprint;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// The rows of [Column#FILES]. A key is `author[20] file_id[32] announces[1] ts[8] key[32]
/// chat[32]`, so the first row of a file decides about it: a withdrawal if there is one, and
/// otherwise the record with the lowest `(ts, key)`.
///
/// The size in that first record is [charged][Pieces#charged] to the author, besides what each
/// record counts.
public final class FileRows {
  /// The length of the part of a key that names the file.
  static final int PREFIX = Address.LENGTH + Hash.LENGTH;

  private static final int LENGTH = PREFIX + 1 + Long.BYTES + 2 * Hash.LENGTH;

  /// How many rows of a user a change of a group reads, before it reports all files as changed.
  private static final int MAX_ROWS_OF_USER = 256;

  private final Database database;

  public FileRows(Database database) {
    this.database = database;
  }

  public static byte[] key(FileRecord record) {
    return ByteBuffer.allocate(LENGTH)
        .put(prefix(record.ref()))
        .put((byte) (record.isWithdrawal() ? 0 : 1))
        .putLong(record.signed().originTs())
        .put(record.key().view())
        .put(record.chat().view())
        .array();
  }

  private static byte[] prefix(FileRef ref) {
    return ByteBuffer.allocate(PREFIX).put(ref.author().view()).put(ref.id().view()).array();
  }

  /// A bound after all rows of a file.
  public static byte[] after(FileRef ref) {
    return ByteBuffer.allocate(PREFIX + 1).put(prefix(ref)).put((byte) 2).array();
  }

  public static FileRecord decode(byte[] value) {
    return (FileRecord) RecordCodec.decode(Domain.FILES, value);
  }

  /// Returns a file's authoritative record: its withdrawal, or else its earliest record.
  public @Nullable FileRecord first(FileRef ref) {
    return firstBut(ref, null);
  }

  /// Returns a file's authoritative record, flushing the batch first if it changes that file.
  public @Nullable FileRecord first(FileRef ref, Batch batch) throws RocksDBException {
    batch.flushIfTouched(Bytes.of(prefix(ref)));
    return first(ref);
  }

  private @Nullable FileRecord firstBut(FileRef ref, byte @Nullable [] leftOut) {
    byte[] prefix = prefix(ref);
    try (RocksIterator rows = database.within(Column.FILES)) {
      rows.seek(prefix);
      if (rows.isValid() && Arrays.equals(rows.key(), leftOut)) {
        rows.next();
      }
      return rows.isValid() && Keys.startsWith(rows.key(), prefix) ? decode(rows.value()) : null;
    }
  }

  /// Adds a record that is not stored, or replaces the copy that `seen` stands for.
  public void put(Batch batch, FileRecord record, @Nullable IndexEntry seen)
      throws RocksDBException {
    byte[] key = key(record);
    FileRecord before = first(record.ref(), batch);
    if (seen != null) {
      batch.unindex(Domain.FILES, record.key(), seen);
    }
    byte[] encoded = RecordCodec.encode(record);
    batch.put(Column.FILES, key, encoded);
    batch.index(record, key, Fingerprint.ofEncoded(encoded));
    boolean isFirst = before == null || Arrays.compareUnsigned(key, key(before)) < 0;
    changed(batch, record.ref(), before, isFirst ? record : before);
    batch.touch(record.key());
  }

  /// Deletes the stored record with this key.
  public void delete(Batch batch, Hash key, IndexEntry seen) throws RocksDBException {
    FileRef ref = refOf(seen.keyPrefix());
    FileRecord before = first(ref, batch);
    batch.delete(Column.FILES, seen.keyPrefix());
    batch.unindex(Domain.FILES, key, seen);
    changed(batch, ref, before, firstBut(ref, seen.keyPrefix()));
  }

  private static void changed(
      Batch batch, FileRef ref, @Nullable FileRecord before, @Nullable FileRecord after) {
    batch.charge(ref.author(), sizeOf(after) - sizeOf(before));
    batch.touch(Bytes.of(prefix(ref)));
    batch.fileChanged(ref);
  }

  private static long sizeOf(@Nullable FileRecord first) {
    return first == null ? 0 : Pieces.charged(first.size());
  }

  private static FileRef refOf(byte[] key) {
    return new FileRef(Keys.address(key, 0), Keys.hash(key, Address.LENGTH));
  }

  /// Reports a user's files in a group as changed, since their liveness depends on the user's role.
  public void roleChanged(Batch batch, Hash chat, Address user) {
    try (RocksIterator rows = database.scan(Column.FILES)) {
      rows.seek(user.view());
      for (int i = 0; rows.isValid() && Keys.startsWith(rows.key(), user.view()); i++) {
        if (i == MAX_ROWS_OF_USER) {
          batch.anyFileChanged();
          return;
        }
        if (Keys.hash(rows.key(), LENGTH - Hash.LENGTH).equals(chat)) {
          batch.fileChanged(refOf(rows.key()));
        }
        rows.next();
      }
    } catch (StoreException damaged) {
      // A corrupt table must not block membership changes. It has raised a warning.
      batch.anyFileChanged();
    }
  }
}
