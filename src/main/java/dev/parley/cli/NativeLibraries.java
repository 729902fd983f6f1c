package dev.parley.cli;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.node.NodeFiles;
import dev.parley.store.NativeDirectory;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.conscrypt.Conscrypt;

/**
 * Loads the native libraries for signatures, encryption and sockets, and deletes their files at
 * once, so that even a killed process leaves none behind. Each library has a slower substitute in
 * Java, so a process runs without them.
 */
final class NativeLibraries {

  private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

  private static final List<String> PROPERTIES =
      List.of(
          "fr.acinq.secp256k1.tmpdir", "io.netty.native.workdir", "org.conscrypt.native.workdir");

  private static final String SECP256K1_PATH = "fr.acinq.secp256k1.lib.path";

  private NativeLibraries() {}

  /** Loads the signature library, for commands that sign or verify. */
  static void loadSignatures() {
    loadFrom(TEMPORARY, () -> {});
  }

  /** Loads all libraries, from {@code data} if the temporary directory forbids execution. */
  static void loadAll(Path data) {
    Runnable others =
        () -> {
          Epoll.isAvailable();
          Conscrypt.isAvailable();
        };
    if (!loadFrom(TEMPORARY, others)) {
      NodeFiles.requireDirectory(data);
      loadFrom(data, others);
    }
  }

  /** Whether libraries can be loaded from {@code parent}, or an operator chose another place. */
  private static boolean loadFrom(Path parent, Runnable others) {
    if (PROPERTIES.stream().anyMatch(name -> System.getProperty(name) != null)) {
      return true;
    }
    try (NativeDirectory directory = NativeDirectory.in(parent)) {
      PROPERTIES.forEach(name -> System.setProperty(name, directory.path().toString()));
      loadSecp256k1(directory.path());
      others.run();
      return true;
    } catch (IOException e) {
      return false;
    } finally {
      PROPERTIES.forEach(System::clearProperty);
    }
  }

  /**
   * Unpacks libsecp256k1 for Linux. Its own loader, which does that for other systems, compares the
   * copy byte by byte and so takes several times as long.
   */
  private static void loadSecp256k1(Path directory) throws IOException {
    String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
    String processor = System.getProperty("os.arch").replace("amd64", "x86_64");
    String name = "libsecp256k1-jni.so";
    String resource = "/fr/acinq/secp256k1/jni/native/" + system + "-" + processor + "/" + name;
    try (InputStream library = NativeLibraries.class.getResourceAsStream(resource)) {
      if (library == null || System.getProperty(SECP256K1_PATH) != null) {
        Secp256k1.load();
        return;
      }
      Files.copy(library, directory.resolve(name));
    }
    System.setProperty(SECP256K1_PATH, directory.toString());
    Secp256k1.load();
    System.clearProperty(SECP256K1_PATH);
  }
}
