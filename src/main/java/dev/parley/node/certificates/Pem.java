package dev.parley.node.certificates;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.parley.base.MalformedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/// Reads and writes keys and certificates as PEM. Bad content throws [MalformedException].
final class Pem {

  static final int MAX_FILE_BYTES = 1 << 20;

  private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");

  /// One PEM block.
  record Block(String label, String body) {

    byte[] bytes() {
      try {
        return Base64.getDecoder().decode(body.replaceAll("\\s", ""));
      } catch (IllegalArgumentException _) {
        throw new MalformedException("its " + label + " is damaged");
      }
    }
  }

  private Pem() {}

  static String read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(MAX_FILE_BYTES + 1);
      if (content.length > MAX_FILE_BYTES) {
        throw new MalformedException("it is too large for a PEM file");
      }
      return new String(content, ISO_8859_1);
    }
  }

  static String write(String label, byte[] bytes) {
    String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
    return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
  }

  /// Splits PEM text into blocks. An unterminated block is an error, since the file may be partly
  /// written.
  static List<Block> blocks(String text) {
    List<Block> blocks = new ArrayList<>();
    Matcher begin = BEGIN.matcher(text);
    for (int end = 0; begin.find(end); ) {
      String label = begin.group(1);
      end = text.indexOf("-----END " + label + "-----", begin.end());
      if (end < 0) {
        throw new MalformedException("it ends in the middle of a " + label);
      }
      blocks.add(new Block(label, text.substring(begin.end(), end)));
    }
    return blocks;
  }

  /// All certificates in their order; at least one.
  static List<X509Certificate> certificates(String text) {
    List<X509Certificate> found =
        blocks(text).stream()
            .filter(block -> block.label().equals("CERTIFICATE"))
            .map(Pem::certificate)
            .toList();
    if (found.isEmpty()) {
      throw new MalformedException("it has no certificate in the PEM format");
    }
    return found;
  }

  private static X509Certificate certificate(Block block) {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(block.bytes()));
    } catch (CertificateException _) {
      throw new MalformedException("its CERTIFICATE is damaged");
    }
  }

  /// An RSA or EC key, in PKCS #8 or in the traditional form of OpenSSL.
  static PrivateKey privateKey(String text) {
    Block block =
        blocks(text).stream()
            .filter(one -> one.label().endsWith("PRIVATE KEY"))
            .findFirst()
            .orElseThrow(() -> new MalformedException("it has no private key in the PEM format"));
    if (block.label().startsWith("ENCRYPTED") || block.body().contains(",ENCRYPTED")) {
      throw new MalformedException(
          "its key has a password; `openssl pkey` writes a copy without one");
    }
    try {
      PrivateKeyInfo key = pkcs8(block);
      boolean isEc =
          key.getPrivateKeyAlgorithm().getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey);
      return KeyFactory.getInstance(isEc ? "EC" : "RSA")
          .generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded()));
    } catch (IOException | GeneralSecurityException | RuntimeException _) {
      // The ASN.1 parser reports bad input with many kinds of unchecked exceptions.
      throw new MalformedException("its key is damaged, or is neither an RSA nor an EC key");
    }
  }

  private static PrivateKeyInfo pkcs8(Block block) throws IOException {
    return switch (block.label()) {
      case "RSA PRIVATE KEY" ->
          new PrivateKeyInfo(
              new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
              RSAPrivateKey.getInstance(block.bytes()));
      case "EC PRIVATE KEY" -> {
        ECPrivateKey key = ECPrivateKey.getInstance(block.bytes());
        yield new PrivateKeyInfo(
            new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject()),
            key);
      }
      default -> PrivateKeyInfo.getInstance(block.bytes());
    };
  }
}
