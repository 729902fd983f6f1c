package dev.parley.node.store.db;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Verifies a copy of [PinnedFiles]. It works for a database of any format.
public final class DatabaseCopy {

  private static final int OPEN_FILES = 32;

  private final Path source;
  private final Path copy;

  public DatabaseCopy(Path source, Path copy) {
    this.source = source;
    this.copy = copy;
    RocksLibrary.load(copy);
  }

  /// Truncates a torn write at the end of a write-ahead log. Other files are ignored.
  ///
  /// @return whether the file has changed
  public boolean trim(String name) throws IOException {
    if (!DatabaseFiles.LOG.matcher(name).matches()) {
      return false;
    }
    Path log = copy.resolve(name);
    long sound = WalFile.read(log, _ -> {}).soundLength();
    if (sound == Files.size(log)) {
      return false;
    }
    try (FileChannel channel =
        FileChannel.open(log, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
      channel.truncate(sound).force(true);
    }
    return true;
  }

  /// Opens the copy without changing it, and returns the names of the tables that it uses.
  ///
  /// @param acknowledged the sequence number of the newest write that it must have
  public Set<String> open(long acknowledged) {
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try (Options plain = new Options();
        ColumnFamilyOptions column = new ColumnFamilyOptions();
        DBOptions options =
            new DBOptions()
                .setMaxOpenFiles(OPEN_FILES)
                .setMaxFileOpeningThreads(1)
                .setSkipStatsUpdateOnDbOpen(true)) {
      List<ColumnFamilyDescriptor> columns =
          RocksDB.listColumnFamilies(plain, copy.toString()).stream()
              .map(name -> new ColumnFamilyDescriptor(name, column))
              .toList();
      if (columns.isEmpty()) {
        throw damaged("its manifest cannot be read");
      }
      try (RocksDB rocks = RocksDB.openReadOnly(options, copy.toString(), columns, handles)) {
        handles.forEach(ColumnFamilyHandle::close);
        if (rocks.getLatestSequenceNumber() < acknowledged) {
          throw DatabaseFiles.lacksWrites(source);
        }
        return tables(rocks);
      }
    } catch (RocksDBException e) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "the copy of the database in %s does not open: %s",
              source,
              e.getMessage()),
          e);
    }
  }

  private Set<String> tables(RocksDB rocks) {
    Set<String> names = new HashSet<>();
    for (LiveFileMetaData table : rocks.getLiveFilesMetaData()) {
      String name = table.fileName().substring(1);
      if (copy.resolve(name).toFile().length() != table.size()) {
        throw damaged("its table " + name + " is missing or truncated");
      }
      names.add(name);
    }
    return names;
  }

  /// Reads a copied table back from the disk, and verifies the checksums of all its blocks.
  public void verifyTable(String name) {
    try {
      TableFile.verify(copy.resolve(name));
    } catch (RocksDBException e) {
      if (isDamagedInSource(name)) {
        throw damaged("its table " + name + " has a wrong checksum");
      }
      throw new StoreException(
          String.format(
              Locale.ROOT, "the copy %s fails its check: %s", copy.resolve(name), e.getMessage()),
          e);
    }
  }

  private boolean isDamagedInSource(String name) {
    try {
      TableFile.verify(source.resolve(name));
      return false;
    } catch (RocksDBException e) {
      return TableFile.isDamage(e);
    }
  }

  private StoreException damaged(String defect) {
    return DatabaseFiles.refusal(source, defect);
  }
}
