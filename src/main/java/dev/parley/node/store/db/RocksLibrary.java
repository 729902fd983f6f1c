package dev.parley.node.store.db;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/// Loads RocksDB's native library, once for each process.
final class RocksLibrary {

  private static boolean loaded;

  private RocksLibrary() {}

  /// Loads the library from the temporary directory, or from the directory of `database` if the
  /// first is full or mounted noexec. RocksDB's own loader leaves a copy behind when the process is
  /// killed, and hangs after a failure.
  static synchronized void load(Path database) {
    if (loaded) {
      return;
    }
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    StringJoiner reasons = new StringJoiner("; ");
    for (Path parent : List.of(temporary, database.toAbsolutePath().getParent())) {
      try (NativeDirectory directory = NativeDirectory.in(parent)) {
        NativeLibraryLoader.getInstance().loadLibrary(directory.path().toString());
        RocksDB.loadLibrary();
        loaded = true;
        return;
      } catch (IOException e) {
        reasons.add(e.getMessage());
      } catch (RuntimeException | LinkageError e) {
        String machine = System.getProperty("os.name") + " on " + System.getProperty("os.arch");
        throw new StoreException(
            "the database's native library does not run here (" + machine + "): " + e.getMessage(),
            e);
      }
    }
    throw new StoreException(
        "cannot unpack the database's native library: "
            + reasons
            + "; name a directory that programs can be executed from, with"
            + " -Djava.io.tmpdir=DIRECTORY before -jar");
  }
}
