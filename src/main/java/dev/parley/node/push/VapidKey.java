package dev.parley.node.push;

import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import dev.parley.protocol.codec.JsonWriter;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.jspecify.annotations.Nullable;

/// The key with which a node identifies itself to push services (VAPID, RFC 8292). Browsers bind
/// their subscriptions to it, so it must last as long as they do.
public final class VapidKey {

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
  private static final String CURVE = "secp256r1";
  private static final int MAX_FILE_BYTES = 4_096;

  /// The length of the uncompressed point that ends the DER encoding of a public P-256 key.
  private static final int POINT_BYTES = 65;

  /// The lifetime of a VAPID token. RFC 8292 allows at most 24 hours.
  private static final long VALID_SECONDS = TimeUnit.HOURS.toSeconds(12);

  private final PrivateKey secret;
  private final String publicKey;

  private VapidKey(PrivateKey secret, String publicKey) {
    this.secret = secret;
    this.publicKey = publicKey;
  }

  /// Loads the VAPID key, or generates and saves one. Blocks on disk I/O.
  static VapidKey loadOrCreate(Path file) throws IOException {
    try {
      if (!Files.exists(file)) {
        SecretFile.create(file, generate().getBytes(StandardCharsets.US_ASCII));
      }
      return decode(new String(SecretFile.read(file, MAX_FILE_BYTES), StandardCharsets.US_ASCII));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new MalformedException(file + " is damaged: " + e.getMessage());
    }
  }

  /// Reads a key file or what [#encode] wrote, or throws [IllegalArgumentException].
  static VapidKey decode(String text) {
    String[] parts = text.split("\\s");
    if (parts.length != 2 || Base64.getUrlDecoder().decode(parts[1]).length != POINT_BYTES) {
      throw new IllegalArgumentException("it is not a key pair");
    }
    try {
      PKCS8EncodedKeySpec secret = new PKCS8EncodedKeySpec(Base64.getUrlDecoder().decode(parts[0]));
      return new VapidKey(KeyFactory.getInstance("EC").generatePrivate(secret), parts[1]);
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /// Serializes the private and the public key as one line.
  String encode() {
    return BASE64.encodeToString(secret.getEncoded()) + " " + publicKey;
  }

  /// Derives a VAPID key from a 32-byte seed, so that several nodes can share it.
  static VapidKey of(byte[] seed) {
    X9ECParameters curve = CustomNamedCurves.getByName(CURVE);
    BigInteger scalar =
        new BigInteger(1, seed).mod(curve.getN().subtract(BigInteger.ONE)).add(BigInteger.ONE);
    try {
      AlgorithmParameters named = AlgorithmParameters.getInstance("EC");
      named.init(new ECGenParameterSpec(CURVE));
      ECPrivateKeySpec secret =
          new ECPrivateKeySpec(scalar, named.getParameterSpec(ECParameterSpec.class));
      byte[] point = curve.getG().multiply(scalar).getEncoded(false);
      return new VapidKey(
          KeyFactory.getInstance("EC").generatePrivate(secret), BASE64.encodeToString(point));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Generates a key pair as two lines: the private key, then the public key.
  private static String generate() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec(CURVE));
    KeyPair pair = generator.generateKeyPair();
    byte[] der = pair.getPublic().getEncoded();
    byte[] point = Arrays.copyOfRange(der, der.length - POINT_BYTES, der.length);
    return BASE64.encodeToString(pair.getPrivate().getEncoded())
        + "\n"
        + BASE64.encodeToString(point);
  }

  /// Returns the public key in the format that browsers expect: an uncompressed point in base64url.
  public String publicKey() {
    return publicKey;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof VapidKey key && publicKey.equals(key.publicKey);
  }

  @Override
  public int hashCode() {
    return publicKey.hashCode();
  }

  /// The Authorization header for a push service.
  String authorize(String host, String subject, long nowMs) throws GeneralSecurityException {
    JsonWriter header = new JsonWriter(32).object().field("typ", "JWT").field("alg", "ES256").end();
    JsonWriter claims = new JsonWriter(128).object().field("aud", "https://" + host);
    claims.field("exp", TimeUnit.MILLISECONDS.toSeconds(nowMs) + VALID_SECONDS);
    claims.field("sub", subject);
    String signed =
        BASE64.encodeToString(header.toBytes())
            + "."
            + BASE64.encodeToString(claims.end().toBytes());
    Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initSign(secret);
    signature.update(signed.getBytes(StandardCharsets.US_ASCII));
    return "vapid t=" + signed + "." + BASE64.encodeToString(signature.sign()) + ", k=" + publicKey;
  }
}
