package dev.parley.node.store.db;

import dev.parley.node.store.db.DatabaseLayout.Family;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// Decides whether a database may be opened, and explains why not. It changes nothing, whereas
/// RocksDB would create missing column families and delete tables that a damaged manifest doesn't
/// name.
final class DatabaseCheck {

  private static final Pattern TABLE = Pattern.compile("\\d+\\.sst");

  private final StoreOptions options;
  private final DatabaseLayout layout;
  private final Path directory;

  DatabaseCheck(StoreOptions options, DatabaseLayout layout) {
    this.options = options;
    this.layout = layout;
    this.directory = options.directory();
  }

  /// Rejects a database of another program, since opening would add column families to it.
  void refuseForeign() {
    if (!Files.exists(directory.resolve("CURRENT"))) {
      return;
    }
    try (Options plain = new Options()) {
      if (RocksDB.listColumnFamilies(plain, directory.toString()).size() > 1) {
        return;
      }
      try (RocksDB rocks = RocksDB.openReadOnly(plain, directory.toString());
          RocksIterator rows = rocks.newIterator()) {
        rows.seekToFirst();
        if (rows.isValid() && rocks.get(Database.FORMAT_KEY) == null) {
          throw otherFormat(null);
        }
      }
    } catch (RocksDBException e) {
      throw explain(e);
    }
  }

  /// Rejects a database with a missing table, or with a truncated manifest, which names too few
  /// tables.
  ///
  /// @param acknowledged the sequence number of the newest write that must exist
  void requireAllTables(long acknowledged) {
    try (Database database = Database.openReadOnly(options, layout)) {
      Set<String> used = database.tables().keySet();
      Set<String> found =
          DatabaseFiles.of(directory, DatabaseFiles.TABLE).stream()
              .map(table -> table.getFileName().toString())
              .collect(Collectors.toSet());
      for (String table : used) {
        if (!found.contains(table)) {
          throw damaged("its table " + table + " is missing");
        }
      }
      if (database.newest() < acknowledged && !used.containsAll(found)) {
        throw damaged("its manifest does not name all tables");
      }
    }
  }

  void requireFormat(byte @Nullable [] found) {
    if (found == null || !isOwnFormat(found)) {
      throw otherFormat(found);
    }
  }

  private boolean isOwnFormat(byte[] format) {
    return Arrays.equals(format, layout.formatBytes());
  }

  /// Reads the database's format version; null if it is absent or unreadable.
  byte @Nullable [] storedFormat() {
    try (Options plain = new Options();
        RocksDB rocks = RocksDB.openReadOnly(plain, directory.toString())) {
      return rocks.get(Database.FORMAT_KEY);
    } catch (RocksDBException unreadable) {
      return null;
    }
  }

  /// The layout of a database of an older format, as far as its manifest tells it.
  DatabaseLayout storedLayout(int format) {
    record Stored(String name, int ordinal, int prefixLength) implements Family {}
    List<Stored> families = new ArrayList<>();
    try (Options plain = new Options()) {
      for (byte[] name : RocksDB.listColumnFamilies(plain, directory.toString())) {
        if (!Arrays.equals(name, RocksDB.DEFAULT_COLUMN_FAMILY)) {
          families.add(new Stored(new String(name, StandardCharsets.US_ASCII), families.size(), 0));
        }
      }
    } catch (RocksDBException e) {
      throw explain(e);
    }
    return new DatabaseLayout(format, families);
  }

  private StoreException otherFormat(byte @Nullable [] found) {
    String has = found == null ? "none" : new BigInteger(1, found).toString();
    return new StoreException(
        String.format(
            Locale.ROOT,
            "the database in %s has format %s, and this version uses format %d. %s",
            directory,
            has,
            layout.format(),
            advice(found)));
  }

  private String advice(byte @Nullable [] found) {
    if (found == null) {
      return "It belongs to another program";
    }
    if (!layout.migrationsFrom(found).isEmpty()) {
      return "Start the node with this version first: it upgrades the database";
    }
    return Arrays.compareUnsigned(found, layout.formatBytes()) > 0
        ? "A newer version wrote it: install that again, or see \"Rollback and downgrade\" in"
            + " the documentation's page on upgrades"
        : "It is too old to be upgraded: see the documentation's page on upgrades";
  }

  private StoreException damaged(String defect) {
    return DatabaseFiles.refusal(directory, defect);
  }

  /// Turns a failure to open the database into an explanation.
  StoreException explain(RocksDBException e) {
    String message = String.valueOf(e.getMessage());
    if (message.contains("lock hold by")) {
      return new StoreException(Database.inUseInThisJvm(directory), e);
    }
    if (message.contains("While lock file")) {
      return new StoreException(
          "the data directory "
              + directory
              + " is in use by another process; a second node needs its own, such as with --data",
          e);
    }
    if (message.contains("Column families not opened")) {
      byte[] format = storedFormat();
      return format == null || isOwnFormat(format)
          ? new StoreException(
              "the database in " + directory + " was created by another version: " + message, e)
          : otherFormat(format);
    }
    if (message.contains("Column family not found")) {
      // A database of an older format has fewer column families.
      byte[] format = storedFormat();
      return format == null || isOwnFormat(format)
          ? damaged("its manifest is truncated")
          : otherFormat(format);
    }
    Matcher table = TABLE.matcher(message);
    if (table.find()) {
      if (Files.notExists(directory.resolve(table.group()))) {
        return damaged("its table " + table.group() + " is missing");
      }
      if (message.contains("file size mismatch")) {
        return damaged("its table " + table.group() + " is truncated");
      }
    }
    return TableFile.isDamage(e)
        ? damaged(message)
        : new StoreException("cannot open the database in " + directory + ": " + message, e);
  }
}
