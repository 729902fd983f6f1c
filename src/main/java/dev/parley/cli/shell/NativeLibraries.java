package dev.parley.cli.shell;

import dev.parley.base.SecretFile;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.node.config.NodeFiles;
import dev.parley.node.store.db.NativeDirectory;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;

/// Loads the native libraries for signatures, encryption, sockets and SQLite, and deletes their
/// files at once, so that even a killed process leaves none behind. Only the launcher's cache keeps
/// a copy. All but SQLite have a slower substitute in Java, so a process runs without them.
public final class NativeLibraries {

  private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

  private static final List<String> PROPERTIES =
      List.of(
          "fr.acinq.secp256k1.tmpdir", "io.netty.native.workdir", "org.conscrypt.native.workdir");

  private static final String SECP256K1_PATH = "fr.acinq.secp256k1.lib.path";
  private static final String SECP256K1_FILE = "libsecp256k1-jni.so";

  private static final String SQLITE_PATH = "org.sqlite.lib.path";
  private static final String SQLITE_TEMPORARY = "org.sqlite.tmpdir";
  private static final String ZSTD_TEMPORARY = "ZstdTempFolder";

  /// A private directory for this jar, which the launcher provides.
  private static final String CACHE = "parley.cache";

  private NativeLibraries() {}

  /// Loads the signature library from the launcher's cache, where the first command puts it.
  ///
  /// @return false if there is no cache, or libraries can't be loaded from it
  public static boolean loadCachedSignatures() {
    if (System.getProperty(SECP256K1_PATH) != null
        || !isCached(SECP256K1_FILE, NativeLibraries::openSecp256k1)) {
      return false;
    }
    loadSecp256k1(Path.of(System.getProperty(CACHE)));
    return true;
  }

  /// Points the SQLite driver to the library in the launcher's cache, or loads the library now if
  /// there is no cache.
  public static void prepareSqlite() {
    if (System.getProperty(SQLITE_PATH) != null || System.getProperty(SQLITE_TEMPORARY) != null) {
      return;
    }
    String name = LibraryLoaderUtil.getNativeLibName();
    if (isCached(
        name,
        () ->
            NativeLibraries.class.getResourceAsStream(
                LibraryLoaderUtil.getNativeLibResourcePath() + "/" + name))) {
      System.setProperty(SQLITE_PATH, System.getProperty(CACHE));
    } else if (!loadSqlite(TEMPORARY)) {
      loadSqlite(Path.of(System.getProperty("user.home")));
    }
  }

  /// Loads the SQLite library. A failure is reported later, when the database is opened.
  private static boolean loadSqlite(Path parent) {
    try (NativeDirectory directory = NativeDirectory.in(parent)) {
      System.setProperty(SQLITE_TEMPORARY, directory.path().toString());
      return SQLiteJDBCLoader.initialize();
    } catch (Exception _) {
      return false;
    } finally {
      System.clearProperty(SQLITE_TEMPORARY);
    }
  }

  /// Copies a library into the cache, unless it is there. Returns whether it can be loaded from
  /// there.
  private static boolean isCached(String name, Supplier<InputStream> source) {
    String cache = System.getProperty(CACHE);
    return cache != null
        && (Files.isExecutable(Path.of(cache, name)) || copy(source, Path.of(cache, name)));
  }

  private static boolean copy(Supplier<InputStream> source, Path file) {
    try (InputStream library = source.get()) {
      if (library != null && Files.notExists(file)) {
        SecretFile.create(file, library.readAllBytes());
      }
      // On a file system that is mounted noexec, no file is executable.
      return file.toFile().setExecutable(true) && Files.isExecutable(file);
    } catch (IOException _) {
      return false;
    }
  }

  /// Loads the signature library, for commands that sign or verify.
  ///
  /// @return false if the temporary directory cannot be used
  public static boolean loadSignatures() {
    return loadFrom(TEMPORARY, () -> {});
  }

  /// Loads all libraries, from `data` if the temporary directory forbids execution.
  public static void loadAll(Path data) {
    Runnable others =
        () -> {
          Epoll.isAvailable();
          Conscrypt.isAvailable();
        };
    if (!loadFrom(TEMPORARY, others)) {
      NodeFiles.requireDirectory(data);
      if (loadFrom(data, others) && System.getProperty(ZSTD_TEMPORARY) == null) {
        // This library is loaded only when a client asks for zstd.
        System.setProperty(ZSTD_TEMPORARY, data.toString());
      }
    }
  }

  /// Whether libraries can be loaded from `parent`, or an operator chose another place.
  private static boolean loadFrom(Path parent, Runnable others) {
    if (PROPERTIES.stream().anyMatch(name -> System.getProperty(name) != null)) {
      return true;
    }
    try (NativeDirectory directory = NativeDirectory.in(parent)) {
      PROPERTIES.forEach(name -> System.setProperty(name, directory.path().toString()));
      unpackAndLoadSecp256k1(directory.path());
      others.run();
      return true;
    } catch (IOException _) {
      return false;
    } finally {
      PROPERTIES.forEach(System::clearProperty);
    }
  }

  /// Unpacks libsecp256k1 for Linux. Its own loader, which does that for other systems, compares
  /// the copy byte by byte and so takes several times as long.
  private static void unpackAndLoadSecp256k1(Path directory) throws IOException {
    try (InputStream library = openSecp256k1()) {
      if (library == null || System.getProperty(SECP256K1_PATH) != null) {
        Secp256k1.load();
        return;
      }
      Files.copy(library, directory.resolve(SECP256K1_FILE));
    }
    loadSecp256k1(directory);
  }

  /// The library for this system in the jar.
  private static @Nullable InputStream openSecp256k1() {
    String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
    String processor = System.getProperty("os.arch").replace("amd64", "x86_64");
    return NativeLibraries.class.getResourceAsStream(
        "/fr/acinq/secp256k1/jni/native/" + system + "-" + processor + "/" + SECP256K1_FILE);
  }

  private static void loadSecp256k1(Path directory) {
    System.setProperty(SECP256K1_PATH, directory.toString());
    Secp256k1.load();
    System.clearProperty(SECP256K1_PATH);
  }
}
