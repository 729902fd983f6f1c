package dev.parley.cli;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.node.NodeFiles;
import dev.parley.store.NativeDirectory;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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

  private NativeLibraries() {}

  /** Loads what every command needs that signs or verifies. */
  static void loadSignatures() {
    loadFrom(TEMPORARY, Secp256k1::load);
  }

  /** Loads all, from {@code data} if nothing can be executed in the temporary directory. */
  static void loadAll(Path data) {
    Runnable all =
        () -> {
          Secp256k1.load();
          Epoll.isAvailable();
          Conscrypt.isAvailable();
        };
    if (!loadFrom(TEMPORARY, all)) {
      NodeFiles.requireDirectory(data);
      loadFrom(data, all);
    }
  }

  /** Whether libraries can be loaded from {@code parent}, or an operator chose another place. */
  private static boolean loadFrom(Path parent, Runnable loading) {
    if (PROPERTIES.stream().anyMatch(name -> System.getProperty(name) != null)) {
      return true;
    }
    try (NativeDirectory directory = NativeDirectory.in(parent)) {
      PROPERTIES.forEach(name -> System.setProperty(name, directory.path().toString()));
      loading.run();
      return true;
    } catch (IOException e) {
      return false;
    } finally {
      PROPERTIES.forEach(System::clearProperty);
    }
  }
}
