package dev.parley.node.config;

import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.protocol.Blake3;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Derives an operator key from the node's key. Anyone who can read the node's key file is an
 * operator, so commands on the same machine need no other key.
 */
public final class OperatorKey {

  /** Domain separation: a signature by one key is never valid for the other. */
  private static final byte[] PURPOSE = "parley operator v1 ".getBytes(StandardCharsets.UTF_8);

  private OperatorKey() {}

  public static SigningKey of(PrivateKey node) {
    byte[] secret = node.secret();
    byte[] derived = Arrays.copyOf(PURPOSE, PURPOSE.length + secret.length);
    System.arraycopy(secret, 0, derived, PURPOSE.length, secret.length);
    return SigningKey.of(Blake3.hash(derived));
  }
}
