package dev.parley.client.cipher;

import dev.parley.protocol.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.jspecify.annotations.Nullable;

/// Derives keys by HKDF with SHA-256 (RFC 5869). Keys for different purposes are unrelated.
public final class Hkdf {

  private static final String PROFILE = "parley-e2ee-1 ";

  private Hkdf() {}

  /// Derives `length` bytes.
  ///
  /// @param parts what the key is bound to, besides its purpose
  public static byte[] derive(
      byte @Nullable [] salt, byte[] secret, String purpose, int length, Bytes... parts) {
    ByteArrayOutputStream info = new ByteArrayOutputStream();
    info.writeBytes((PROFILE + purpose + '\0').getBytes(StandardCharsets.US_ASCII));
    for (Bytes part : parts) {
      info.writeBytes(part.view());
    }
    HKDFBytesGenerator generator = new HKDFBytesGenerator(new SHA256Digest());
    generator.init(new HKDFParameters(secret, salt, info.toByteArray()));
    byte[] derived = new byte[length];
    generator.generateBytes(derived, 0, length);
    return derived;
  }
}
