package dev.parley.store;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** The kinds of database, each with its format and column families. */
enum DatabaseLayout {
  /** The records of the network. */
  RECORDS(6, List.of(Column.values())),
  /** The mail of the Demos servers. */
  MAIL(0x4d000001, List.of(MailColumn.values()));

  /** A column family. Each database has an enum of them. */
  interface Family {
    String name();

    int ordinal();

    /** The length of the key prefix for the bloom filter; 0 for none. */
    int prefixLength();

    default String columnName() {
      return name().toLowerCase(Locale.ROOT);
    }

    default byte[] nameBytes() {
      return columnName().getBytes(StandardCharsets.US_ASCII);
    }
  }

  private final int format;
  private final List<? extends Family> families;

  DatabaseLayout(int format, List<? extends Family> families) {
    this.format = format;
    this.families = families;
  }

  /** The version of the format of keys and values. A database with another one is refused. */
  int format() {
    return format;
  }

  List<? extends Family> families() {
    return families;
  }

  /** The column family with this name, or null. */
  Family family(String columnName) {
    return families.stream()
        .filter(family -> family.columnName().equals(columnName))
        .findAny()
        .orElse(null);
  }
}
