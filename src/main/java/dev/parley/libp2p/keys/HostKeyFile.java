package dev.parley.libp2p.keys;

import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Random;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file with a host's private key, in libp2p's PrivateKey protobuf, so keys can be exchanged
/// with other libp2p programs. These methods block on the disk.
public final class HostKeyFile {

  private static final Logger LOG = LoggerFactory.getLogger(HostKeyFile.class);

  /// The maximum size of a key file. It fits an RSA key, so that the error message can name that
  /// unsupported type.
  private static final int MAX_LENGTH = 4 << 10;

  private HostKeyFile() {}

  /// Reads the key file, or creates it with a new key of the given type. Two processes that start
  /// at the same time get the same key. A file without a valid key is never replaced.
  ///
  /// @throws MalformedException as [#load] does
  public static PrivateKey loadOrCreate(Path file, KeyType type, Random random) throws IOException {
    // A dangling symbolic link counts as existing: it is not followed.
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      return load(file);
    }
    PrivateKey fresh = PrivateKey.generate(type, random);
    try {
      create(file, fresh);
      return fresh;
    } catch (FileAlreadyExistsException _) {
      return load(file);
    }
  }

  /// Writes a key into a new file that only its owner may read.
  ///
  /// @throws FileAlreadyExistsException rather than replace anything
  public static void create(Path file, PrivateKey key) throws IOException {
    SecretFile.create(file, key.encoded());
  }

  /// Reads an Ed25519 or secp256k1 private key.
  ///
  /// @throws MalformedException if the file holds anything else; the message names the file
  public static PrivateKey load(Path file) throws IOException {
    byte[] content = SecretFile.read(file, MAX_LENGTH);
    if (SecretFile.isOpenToOthers(file)) {
      LOG.warn("{} is open to other users of this machine; chmod 600 would close it", file);
    }
    try {
      return PrivateKey.decode(content);
    } catch (MalformedException e) {
      throw new MalformedException(
          file + " is not a private key in libp2p's form: " + e.getMessage());
    }
  }
}
