package dev.parley.node;

import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.PrivateKey;
import dev.parley.protocol.Blake3;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Derives a user's key from the node's own. Who can read the node's key file is its operator: so
 * commands on the same machine need no other key.
 */
public final class OperatorKey {

  /** So that no signature of one key is one of the other. */
  private static final byte[] PURPOSE = "parley operator v1 ".getBytes(StandardCharsets.UTF_8);

  private OperatorKey() {}

  public static SigningKey of(PrivateKey node) {
    byte[] secret = node.secret();
    byte[] derived = Arrays.copyOf(PURPOSE, PURPOSE.length + secret.length);
    System.arraycopy(secret, 0, derived, PURPOSE.length, secret.length);
    return SigningKey.of(Blake3.hash(derived));
  }
}
