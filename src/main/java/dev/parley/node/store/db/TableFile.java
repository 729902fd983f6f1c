package dev.parley.node.store.db;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;
import org.rocksdb.Status;

/// Reads a single table file of RocksDB, without opening the database.
public final class TableFile implements AutoCloseable {

  interface Listener {
    void row(byte[] key, byte[] value);
  }

  /// The length of a key's beginning that distinguishes blocks.
  private static final int KEY = 48;

  private final Options options;
  private final SstFileReader reader;

  private TableFile(Options options, SstFileReader reader) {
    this.options = options;
    this.reader = reader;
  }

  static TableFile open(Path file) throws RocksDBException {
    return open(file, false);
  }

  private static TableFile open(Path file, boolean direct) throws RocksDBException {
    Options options = new Options().setUseDirectReads(direct);
    SstFileReader reader = new SstFileReader(options);
    TableFile table = new TableFile(options, reader);
    try {
      reader.open(file.toString());
      return table;
    } catch (RocksDBException e) {
      table.close();
      throw e;
    }
  }

  /// Verifies the checksums of all blocks, bypassing the system's cache if possible.
  public static void verify(Path file) throws RocksDBException {
    try (TableFile table = open(file, true)) {
      table.reader.verifyChecksum();
    } catch (RocksDBException e) {
      if (isDamage(e)) {
        throw e;
      }
      try (TableFile table = open(file, false)) {
        table.reader.verifyChecksum();
      }
    }
  }

  public static boolean isDamage(RocksDBException e) {
    return e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption;
  }

  /// The name of the table's column family.
  String column() throws RocksDBException {
    return new String(reader.getTableProperties().getColumnFamilyName(), StandardCharsets.US_ASCII);
  }

  /// Returns the id by which the write-ahead log references this table's column family.
  int columnNumber() throws RocksDBException {
    return (int) reader.getTableProperties().getColumnFamilyId();
  }

  /// Reads every readable row, also after damage.
  ///
  /// @return the number of skipped corrupt blocks
  int each(Listener listener) {
    int damages = 0;
    try (ReadOptions reading = new ReadOptions().setReadaheadSize(1 << 20);
        SstFileReaderIterator rows = reader.newIterator(reading)) {
      byte[] last = {};
      for (rows.seekToFirst(); last != null; damages++) {
        for (; rows.isValid(); rows.next()) {
          last = rows.key();
          listener.row(last, rows.value());
        }
        String damage = damage(rows);
        if (damage == null) {
          return damages;
        }
        last = skipDamage(rows, last, damage);
      }
    }
    return damages;
  }

  /// Returns the corruption error at the iterator's position.
  private static @Nullable String damage(SstFileReaderIterator rows) {
    try {
      rows.status();
      return null;
    } catch (RocksDBException e) {
      return e.getMessage();
    }
  }

  /// Moves to the end of the corrupt block after the key `last`. It finds the end by seeking: first
  /// with growing steps, then by binary search.
  ///
  /// @return the first possible key after it, null if the damage reaches to the end
  private static byte @Nullable [] skipDamage(
      SstFileReaderIterator rows, byte[] last, String damage) {
    int width = Math.max(last.length, KEY);
    BigInteger from = new BigInteger(1, Arrays.copyOf(last, width));
    BigInteger most = BigInteger.ONE.shiftLeft(8 * width).subtract(BigInteger.ONE).subtract(from);
    BigInteger inside = BigInteger.ZERO;
    BigInteger behind = BigInteger.ONE;
    while (isInside(rows, key(from.add(behind), width), damage)) {
      if (behind.equals(most)) {
        return null;
      }
      inside = behind;
      behind = behind.shiftLeft(1).min(most);
    }
    while (behind.subtract(inside).compareTo(BigInteger.ONE) > 0) {
      BigInteger middle = inside.add(behind).shiftRight(1);
      if (isInside(rows, key(from.add(middle), width), damage)) {
        inside = middle;
      } else {
        behind = middle;
      }
    }
    byte[] key = key(from.add(behind), width);
    rows.seek(key);
    return key;
  }

  private static boolean isInside(SstFileReaderIterator rows, byte[] key, String damage) {
    rows.seek(key);
    return !rows.isValid() && damage.equals(damage(rows));
  }

  private static byte[] key(BigInteger number, int width) {
    byte[] digits = number.toByteArray();
    byte[] key = new byte[width];
    int length = Math.min(width, digits.length);
    System.arraycopy(digits, digits.length - length, key, width - length, length);
    return key;
  }

  @Override
  public void close() {
    reader.close();
    options.close();
  }
}
