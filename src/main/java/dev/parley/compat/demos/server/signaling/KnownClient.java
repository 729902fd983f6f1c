package dev.parley.compat.demos.server.signaling;

import dev.parley.protocol.Bytes;
import java.security.MessageDigest;
import java.util.Arrays;

/// The stored registration of a client id, kept until it is evicted.
///
/// @param challenged whether the registration used a challenge, as later registrations then should
///   too
/// @param fingerprint identifies the signing key of its last registration
/// @param publicKey the registered key, as raw JSON
record KnownClient(boolean challenged, Bytes fingerprint, Bytes publicKey) {

  private static final int FINGERPRINT_BYTES = 32;

  /// Whether a registration has the same key, and a proof that isn't weaker than the last one.
  boolean mayBe(KnownClient registering) {
    return (registering.challenged || !challenged)
        && MessageDigest.isEqual(fingerprint.view(), registering.fingerprint.view());
  }

  Bytes encoded() {
    byte[] bytes = new byte[1 + FINGERPRINT_BYTES + publicKey.length()];
    bytes[0] = (byte) (challenged ? 1 : 0);
    fingerprint.copyTo(bytes, 1);
    publicKey.copyTo(bytes, 1 + FINGERPRINT_BYTES);
    return Bytes.of(bytes);
  }

  static KnownClient decode(Bytes encoded) {
    byte[] bytes = encoded.view();
    int key = 1 + FINGERPRINT_BYTES;
    return new KnownClient(
        bytes[0] == 1,
        Bytes.of(Arrays.copyOfRange(bytes, 1, key)),
        Bytes.of(Arrays.copyOfRange(bytes, key, bytes.length)));
  }
}
