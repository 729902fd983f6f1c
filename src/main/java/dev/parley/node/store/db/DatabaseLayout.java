package dev.parley.node.store.db;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The layout of one kind of database.
///
/// @param format the version of keys and values
/// @param migrations one for each older format that can be upgraded, oldest first
public record DatabaseLayout(
    int format, List<? extends Family> families, List<Migration> migrations) {

  public DatabaseLayout {
    for (int i = 0; i < migrations.size(); i++) {
      if (migrations.get(i).from() != format - migrations.size() + i) {
        throw new IllegalArgumentException("the migrations must lead step by step to " + format);
      }
    }
  }

  /// Creates a layout without migrations.
  public DatabaseLayout(int format, List<? extends Family> families) {
    this(format, families, List.of());
  }

  /// A column family. Each database has an enum of them.
  public interface Family {
    String name();

    int ordinal();

    /// The length of the key prefix for the bloom filter; 0 for none.
    int prefixLength();

    /// The length of the key prefix whose rows are written next to each other; 0 for none. The
    /// memtable remembers the last position for each such prefix, which saves it a search.
    default int insertHintLength() {
      return 0;
    }

    /// Whether this column family is rebuilt at startup if it is corrupt.
    default boolean isRebuiltAtStart() {
      return false;
    }

    default String columnName() {
      return name().toLowerCase(Locale.ROOT);
    }

    default byte[] nameBytes() {
      return columnName().getBytes(StandardCharsets.US_ASCII);
    }
  }

  /// The format as the database stores it.
  byte[] formatBytes() {
    return ByteBuffer.allocate(Integer.BYTES).putInt(format).array();
  }

  /// The migrations that a stored format needs; none if it is the newest, or cannot be upgraded.
  List<Migration> migrationsFrom(byte @Nullable [] stored) {
    boolean isNumber = stored != null && stored.length == Integer.BYTES;
    return migrations.stream()
        .dropWhile(one -> !isNumber || one.from() != ByteBuffer.wrap(stored).getInt())
        .toList();
  }

  @Nullable Family family(String columnName) {
    return families.stream()
        .filter(family -> family.columnName().equals(columnName))
        .findAny()
        .orElse(null);
  }
}
