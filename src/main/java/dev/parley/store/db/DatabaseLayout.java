package dev.parley.store.db;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/**
 * The layout of one kind of database.
 *
 * @param format the version of keys and values; a database with another one is refused
 */
public record DatabaseLayout(int format, List<? extends Family> families) {

  /** A column family. Each database has an enum of them. */
  public interface Family {
    String name();

    int ordinal();

    /** The length of the key prefix for the bloom filter; 0 for none. */
    int prefixLength();

    /** Whether the node computes it again at its start if it is damaged. */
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

  /** The column family with this name, or null. */
  Family family(String columnName) {
    return families.stream()
        .filter(family -> family.columnName().equals(columnName))
        .findAny()
        .orElse(null);
  }
}
