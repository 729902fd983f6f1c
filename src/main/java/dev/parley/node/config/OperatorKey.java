package dev.parley.node.config;

import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import dev.parley.base.failure.FailureText;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.CannotStartException;
import dev.parley.protocol.Blake3;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The operator key of the commands that run on a node's own machine. It derives from the node's
/// key and from a secret in the data directory that no backup contains, so a stolen backup gives no
/// operator access.
public final class OperatorKey {

  /// The name of the secret's file in a data directory.
  public static final String SECRET_FILE = "operator.secret";

  private static final Logger LOG = LoggerFactory.getLogger(OperatorKey.class);

  private static final int SECRET_BYTES = 32;

  /// Domain separation: a signature by one key is never valid for the other.
  private static final byte[] PURPOSE = "parley operator v2 ".getBytes(StandardCharsets.UTF_8);

  private OperatorKey() {}

  /// Returns the key that the node of a data directory obeys. Without a secret, no node is running
  /// there, and the result is a key that none obeys. Blocks on disk I/O.
  public static SigningKey read(PrivateKey node, Path data) throws IOException {
    Path file = data.resolve(SECRET_FILE);
    return Files.notExists(file) ? SigningKey.random() : derive(node, readSecret(file));
  }

  /// Like [#read], but replaces a missing or damaged secret. Never fails.
  public static SigningKey readOrCreate(PrivateKey node, Path data) {
    try {
      return derive(node, readSecret(data.resolve(SECRET_FILE)));
    } catch (IOException | MalformedException unusable) {
      byte[] secret = new byte[SECRET_BYTES];
      new SecureRandom().nextBytes(secret);
      saveSecret(data, secret);
      return derive(node, secret);
    }
  }

  /// Saves the secret. After a failure, the node runs, but obeys no command of its machine.
  public static void saveSecret(Path data, byte[] secret) {
    Path file = data.resolve(SECRET_FILE);
    try {
      NodeFiles.requireDirectory(data);
      SecretFile.replaceConcurrently(file, out -> out.write(ByteBuffer.wrap(secret)));
    } catch (IOException | CannotStartException e) {
      LOG.warn(
          "cannot write {}, so commands such as `parley doctor` need --key: {}",
          file,
          FailureText.of(e));
    }
  }

  private static byte[] readSecret(Path file) throws IOException {
    byte[] secret = SecretFile.read(file, SECRET_BYTES);
    if (secret.length != SECRET_BYTES) {
      throw new MalformedException(file + " is damaged: restart the node");
    }
    return secret;
  }

  private static SigningKey derive(PrivateKey node, byte[] secret) {
    byte[] nodeSecret = node.secret();
    ByteBuffer input = ByteBuffer.allocate(PURPOSE.length + nodeSecret.length + secret.length);
    return SigningKey.of(Blake3.hash(input.put(PURPOSE).put(nodeSecret).put(secret).array()));
  }
}
