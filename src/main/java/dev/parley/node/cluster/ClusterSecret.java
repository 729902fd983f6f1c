package dev.parley.node.cluster;

import dev.parley.base.Hmac;
import dev.parley.crypto.HexSecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// The shared secret of a cluster. Every member derives the same two TLS certificates from it, one
/// for each port, so that a connection to one port cannot be redirected to the other.
public final class ClusterSecret {

  /// The minimum length of the cluster secret, to resist brute force.
  public static final int MIN_BYTES = 16;

  private final byte[] secret;

  private ClusterSecret(byte[] secret) {
    this.secret = secret;
  }

  public static ClusterSecret of(byte[] secret) {
    if (secret.length < MIN_BYTES) {
      throw new IllegalArgumentException(
          "a cluster's secret has at least " + 2 * MIN_BYTES + " hex digits");
    }
    return new ClusterSecret(secret.clone());
  }

  /// Reads hex digits from a file that only its owner may read.
  public static ClusterSecret read(Path file) throws IOException {
    return of(HexSecretFile.read(file));
  }

  /// The operator secret that all processes share, so that a command can ask any of them.
  public byte[] operatorSecret() {
    return derived("operator");
  }

  DerivedCertificate membersCertificate() {
    return certificate("members");
  }

  DerivedCertificate busCertificate() {
    return certificate("bus");
  }

  private DerivedCertificate certificate(String port) {
    return DerivedCertificate.of(derived(port + " 1"), derived(port + " 2"));
  }

  private byte[] derived(String purpose) {
    return Hmac.sha256(secret, ("parley cluster " + purpose).getBytes(StandardCharsets.US_ASCII));
  }
}
