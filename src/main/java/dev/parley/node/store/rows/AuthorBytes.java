package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.rocksdb.RocksIterator;

/// Reads how many bytes each author stores, in files and in records of all kinds, from all nodes.
/// [Batch] keeps the sums up to date. Thread-safe.
public final class AuthorBytes {

  /// The fixed quota overhead of a record: ids, signature and index rows.
  public static final int RECORD_BYTES = 512;

  /// How many more authors than asked for are read, to find the largest of the last size class.
  private static final int EXTRA_AUTHORS = 1_000;

  public record Sum(Address author, long bytes) {

    public static final Comparator<Sum> LARGEST_FIRST =
        Comparator.comparingLong(Sum::bytes).reversed().thenComparing(Sum::author);
  }

  private final Database database;

  public AuthorBytes(Database database) {
    this.database = database;
  }

  /// Returns a record's size for quota accounting, which is the same at all nodes.
  public static int sizeOf(SignedRecord record) {
    int variableBytes =
        switch (record) {
          case MemberOp op ->
              op.title().getBytes(StandardCharsets.UTF_8).length
                  + Hash.LENGTH * op.prev().size()
                  + op.terms().bytes().length();
          case Identity _ -> Math.max(0, record.contentBytes() - Limits.SMALL_BLOB_BYTES);
          case Message _, ReadMark _, FileRecord _ -> record.contentBytes();
        };
    return RECORD_BYTES + variableBytes;
  }

  public long total() {
    return AuthorKeys.bytesOf(database.get(Column.AUTHORS, AuthorKeys.TOTAL));
  }

  public long of(Address author) {
    return AuthorKeys.bytesOf(database.get(Column.AUTHORS, AuthorKeys.bytes(author)));
  }

  /// The authors who store the most, the largest first. If very many have nearly the size of the
  /// last one, some that are left out may be larger than it, by less than a quarter.
  ///
  /// @param wanted which authors to list; the others cost time too, so they must be few
  public List<Sum> largest(int limit, Predicate<Address> wanted) {
    List<Sum> found = new ArrayList<>();
    byte lastClass = 0;
    try (RocksIterator rows = database.scan(Column.AUTHORS)) {
      for (rows.seek(new byte[] {AuthorKeys.RANK}); rows.isValid(); rows.next()) {
        byte[] key = rows.key();
        if (found.size() >= limit && key[1] != lastClass || found.size() == limit + EXTRA_AUTHORS) {
          break;
        }
        Address author = AuthorKeys.authorOf(key);
        if (wanted.test(author)) {
          found.add(new Sum(author, of(author)));
          lastClass = key[1];
        }
      }
    }
    return found.stream()
        .filter(sum -> sum.bytes() > 0)
        .sorted(Sum.LARGEST_FIRST)
        .limit(limit)
        .toList();
  }
}
