package dev.parley.node.cluster;

import dev.parley.crypto.HexSecretFile;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The shared secret of a cluster. Two keys are derived from it: one for the {@link MemberHandshake}
 * of Hazelcast, and one for the TLS certificate of the event bus, which all members have in common.
 */
public final class ClusterSecret {

  /** Long enough to resist brute force. */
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

  /** Reads hex digits from a file that only its owner may read. */
  public static ClusterSecret read(Path file) throws IOException {
    return of(HexSecretFile.read(file));
  }

  /** A MAC over both nonces, which proves that this member knows the secret. */
  byte[] proof(String role, byte[] connecting, byte[] accepting) {
    return mac(derived("join"), role.getBytes(StandardCharsets.US_ASCII), connecting, accepting);
  }

  PemKeyCertOptions certificate() {
    DerivedCertificate certificate = DerivedCertificate.of(derived("tls 1"), derived("tls 2"));
    return new PemKeyCertOptions()
        .setCertValue(Buffer.buffer(certificate.certificatePem()))
        .setKeyValue(Buffer.buffer(certificate.keyPem()));
  }

  /** Trusts only this certificate. */
  static PemTrustOptions trust(PemKeyCertOptions certificate) {
    return new PemTrustOptions().addCertValue(certificate.getCertValue());
  }

  private byte[] derived(String purpose) {
    return mac(secret, ("parley cluster " + purpose).getBytes(StandardCharsets.US_ASCII));
  }

  private static byte[] mac(byte[] key, byte[]... parts) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      Arrays.stream(parts).forEach(mac::update);
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has HmacSHA256", e);
    }
  }
}
