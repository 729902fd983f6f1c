package dev.parley.compat.demos.client;

import dev.parley.compat.demos.proof.KemKey;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.proof.ProofKey;
import java.util.HexFormat;

/// Identity options of a signaling client.
///
/// @param connection the connection options
/// @param id the client's id: a chosen name, or [#idOf] its key; strict servers accept only the
///   latter
/// @param proof the signing key for the registration; servers may reserve an id for its first key
/// @param kem the key for decryption
/// @param known the stored keys of others
public record SignalingOptions(
    DemosOptions connection, String id, ProofKey proof, KemKey kem, KnownKeys known) {

  /// The servers' limit on the length of a client id.
  static final int MAX_ID_LENGTH = 256;

  public SignalingOptions {
    if (id.isEmpty() || id.length() > MAX_ID_LENGTH) {
      throw new IllegalArgumentException("an id has 1 to " + MAX_ID_LENGTH + " characters");
    }
  }

  /// Returns the client id derived from an Ed25519 key, which servers that verify it reserve for
  /// that key.
  public static String idOf(ProofKey key) {
    return "0x" + HexFormat.of().formatHex(key.publicKey());
  }

  /// Whether the client id is derived from the signing key.
  boolean isKeyId() {
    return proof.algorithm() == ProofAlgorithm.ED25519 && id.equals(idOf(proof));
  }
}
