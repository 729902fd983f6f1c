package dev.parley.node.roster;

import dev.parley.base.SecretFile;
import dev.parley.crypto.HexSecretFile;
import dev.parley.crypto.SigningKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file with the root key of a network, in the data directory of its founder. The operator may
/// move it away at any time. Methods block on disk I/O.
public final class RootKeyFile {

  public static final String NAME = "root.key";

  private static final Logger LOG = LoggerFactory.getLogger(RootKeyFile.class);

  private RootKeyFile() {}

  public static Path in(Path data) {
    return data.resolve(NAME);
  }

  public static @Nullable SigningKey read(Path data) throws IOException {
    try {
      Path file = in(data);
      SigningKey root = SigningKey.of(HexSecretFile.readIgnoringPermissions(file));
      // Only a warning, as for the node's key: some shared folders widen the mode of every file.
      if (SecretFile.isOpenToOthers(file)) {
        LOG.warn("{} is open to other users of this machine; chmod 600 would close it", file);
      }
      return root;
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  /// Saves a new key under a temporary name. It gets its name after the network is saved, so a
  /// crash leaves neither a network without its root key, nor a root key without its network.
  static void prepare(Path data, SigningKey root) throws IOException {
    Files.deleteIfExists(prepared(data));
    HexSecretFile.create(prepared(data), root.privateKey());
  }

  /// Renames a prepared root key file to its final name, if one exists.
  static void commit(Path data) throws IOException {
    if (Files.exists(prepared(data))) {
      Files.move(prepared(data), in(data), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static Path prepared(Path data) {
    return data.resolve("root.key.new");
  }
}
