package dev.parley.node.store.db;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// A data directory as lines of text, with bytes in hex. It knows no format of Parley's:
///
/// ```
/// file PATH CONTENT
/// database PATH
/// column NAME
/// row KEY VALUE
/// ```
public final class DirectoryDump {

  private static final HexFormat HEX = HexFormat.of();

  private final Path data;
  private final List<ColumnFamilyHandle> columns = new ArrayList<>();
  private RocksDB rocks;
  private ColumnFamilyHandle column;

  private DirectoryDump(Path data) {
    this.data = data;
  }

  /// Dumps the directory of a node that has stopped.
  public static List<String> of(Path data) throws IOException, RocksDBException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(data)) {
      files = all.filter(Files::isRegularFile).sorted().toList();
    }
    List<String> lines = new ArrayList<>();
    for (Path file : files) {
      Path name = data.relativize(file);
      if (file.endsWith("CURRENT")) {
        lines.add("database " + name.getParent());
        dumpDatabase(file.getParent(), lines);
      } else if (!Files.exists(file.resolveSibling("CURRENT")) || file.endsWith("NETWORK")) {
        lines.add("file " + name + " " + HEX.formatHex(Files.readAllBytes(file)));
      }
    }
    return lines;
  }

  private static void dumpDatabase(Path directory, List<String> lines) throws RocksDBException {
    List<ColumnFamilyDescriptor> all;
    try (Options plain = new Options()) {
      all =
          RocksDB.listColumnFamilies(plain, directory.toString()).stream()
              .map(ColumnFamilyDescriptor::new)
              .toList();
    }
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try (RocksDB rocks = RocksDB.openReadOnly(directory.toString(), all, handles)) {
      for (ColumnFamilyHandle handle : handles) {
        lines.add("column " + new String(handle.getName(), US_ASCII));
        try (handle;
            RocksIterator rows = rocks.newIterator(handle)) {
          for (rows.seekToFirst(); rows.isValid(); rows.next()) {
            lines.add("row " + HEX.formatHex(rows.key()) + " " + HEX.formatHex(rows.value()));
          }
        }
      }
    }
  }

  /// Makes the directory again. Lines of other kinds are skipped.
  public static void restore(List<String> lines, Path data) throws IOException, RocksDBException {
    RocksLibrary.load(data.resolve("db"));
    DirectoryDump dump = new DirectoryDump(data);
    try {
      for (String line : lines) {
        dump.restore((line + " ").split(" ", -1));
      }
    } finally {
      dump.closeDatabase();
    }
  }

  private void restore(String[] words) throws IOException, RocksDBException {
    switch (words[0]) {
      case "file" -> {
        Path file = Files.write(withParent(words[1]), HEX.parseHex(words[2]));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
      }
      case "database" -> {
        closeDatabase();
        rocks = RocksDB.open(withParent(words[1]).toString());
      }
      case "column" ->
          column = words[1].equals("default") ? rocks.getDefaultColumnFamily() : create(words[1]);
      case "row" -> rocks.put(column, HEX.parseHex(words[1]), HEX.parseHex(words[2]));
      default -> {}
    }
  }

  private Path withParent(String name) throws IOException {
    Files.createDirectories(data.resolve(name).getParent());
    return data.resolve(name);
  }

  private ColumnFamilyHandle create(String name) throws RocksDBException {
    columns.add(rocks.createColumnFamily(new ColumnFamilyDescriptor(name.getBytes(US_ASCII))));
    return columns.getLast();
  }

  private void closeDatabase() throws RocksDBException {
    if (rocks == null) {
      return;
    }
    try (FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
      rocks.flush(flush);
      rocks.flush(flush, columns);
    }
    columns.forEach(ColumnFamilyHandle::close);
    columns.clear();
    rocks.close();
  }
}
