package dev.parley.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.rocksdb.util.Environment;

/** RocksDB's native library, unpacked once for all processes: that is a fifth of a node's start. */
final class UnpackedRocksDb {

  /** The variable by which a process finds it. If it is empty, the process unpacks its own copy. */
  static final String VARIABLE = "LD_LIBRARY_PATH";

  static final Path DIRECTORY = unpack();

  private UnpackedRocksDb() {}

  private static Path unpack() {
    String name = Environment.getJniLibraryFileName("rocksdb");
    try (InputStream library = Environment.class.getResourceAsStream("/" + name)) {
      Path directory = Files.createDirectories(Jar.FILE.toAbsolutePath().resolveSibling("native"));
      Files.copy(library, directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
