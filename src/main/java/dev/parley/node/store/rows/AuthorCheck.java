package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Pieces;
import java.util.Arrays;
import java.util.function.BiConsumer;

/// Compares [Column#AUTHORS] with the records. There may be more authors than fit in memory, so it
/// compares one checksum for all whose address begins with the same two bytes.
public final class AuthorCheck {

  private final Database database;
  private final BiConsumer<byte[], String> disagreement;

  /// The checksum of the records minus that of the rows.
  private final long[] differences = new long[1 << 16];

  private long total;

  /// @param disagreement receives a row's key or key prefix, and a description of the mismatch
  public AuthorCheck(Database database, BiConsumer<byte[], String> disagreement) {
    this.database = database;
    this.disagreement = disagreement;
  }

  /// Adds a record to the expected usage. Call it for each record.
  public void record(IndexEntry entry) {
    add(entry.author(), entry.bytes());
    total += entry.bytes();
  }

  /// Adds a file's size to the expected usage. Call it for the first record of each file.
  public void file(FileRecord first) {
    long bytes = Pieces.charged(first.size());
    add(first.author(), bytes);
    total += bytes;
  }

  /// Accounts for a stored usage row. Call it for each row of the column family.
  public void row(byte[] key, byte[] value) {
    if (value.length != (key[0] == AuthorKeys.RANK ? 0 : Long.BYTES)) {
      disagreement.accept(key, "has a value of a wrong length");
    } else if (key[0] == AuthorKeys.BYTES) {
      Address author = AuthorKeys.authorOf(key);
      long bytes = AuthorKeys.bytesOf(value);
      add(author, -bytes);
      if (database.get(Column.AUTHORS, AuthorKeys.rank(author, bytes)) == null) {
        disagreement.accept(key, "is not in the list of authors by size");
      }
    } else if (Arrays.equals(key, AuthorKeys.TOTAL)) {
      total -= AuthorKeys.bytesOf(value);
    } else {
      Address author = AuthorKeys.authorOf(key);
      if (!Arrays.equals(key, AuthorKeys.rank(author, new AuthorBytes(database).of(author)))) {
        disagreement.accept(key, "is not where the author's size belongs");
      }
    }
  }

  /// Reports the sums that differ from the records.
  public void finish() {
    if (total != 0) {
      disagreement.accept(AuthorKeys.TOTAL, "is not the size of all records");
    }
    for (int i = 0; i < differences.length; i++) {
      if (differences[i] != 0) {
        disagreement.accept(
            new byte[] {AuthorKeys.BYTES, (byte) (i >> 8), (byte) i},
            "begins the key of an author whose sum is not the size of the author's records");
      }
    }
  }

  private void add(Address author, long bytes) {
    byte[] address = author.view();
    long weight = Keys.longAt(address, 2) * 31 + Keys.longAt(address, Address.LENGTH - 8);
    differences[(address[0] & 0xff) << 8 | address[1] & 0xff] += bytes * (2 * weight + 1);
  }
}
