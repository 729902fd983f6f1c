package dev.parley.cli.load;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/// A self-signed P-256 certificate for 127.0.0.1, with which benchmarks run nodes over TLS.
public record TemporaryCertificate(Path file, Path keyFile, KeyStore trustStore) {

  private static final String HOST = "127.0.0.1";

  /// Generates a certificate and its key, and writes them into a directory as PEM files.
  public static TemporaryCertificate create(Path directory) throws IOException {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      KeyPair keys = generator.generateKeyPair();
      X509Certificate certificate = selfSign(keys);
      KeyStore trustStore = KeyStore.getInstance("PKCS12");
      trustStore.load(null, null);
      trustStore.setCertificateEntry("node", certificate);
      return new TemporaryCertificate(
          write(directory.resolve("tls.pem"), "CERTIFICATE", certificate.getEncoded()),
          write(directory.resolve("tls.key"), "PRIVATE KEY", keys.getPrivate().getEncoded()),
          trustStore);
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException("cannot generate a P-256 certificate", e);
    }
  }

  private static X509Certificate selfSign(KeyPair keys)
      throws IOException, GeneralSecurityException, OperatorCreationException {
    X500Name name = new X500Name("CN=parley-bench");
    Instant start = Instant.now().minusSeconds(60);
    Instant end = start.plus(Duration.ofDays(90));
    GeneralNames host = new GeneralNames(new GeneralName(GeneralName.iPAddress, HOST));
    X509CertificateHolder signed =
        new JcaX509v3CertificateBuilder(
                name, BigInteger.ONE, Date.from(start), Date.from(end), name, keys.getPublic())
            .addExtension(Extension.subjectAlternativeName, false, host)
            .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
    return new JcaX509CertificateConverter().getCertificate(signed);
  }

  private static Path write(Path file, String type, byte[] der) throws IOException {
    try (PemWriter out = new PemWriter(Files.newBufferedWriter(file))) {
      out.writeObject(new PemObject(type, der));
    }
    return file.toAbsolutePath();
  }

  /// Returns the environment of an open node that serves HTTPS on a free loopback port.
  public Map<String, String> nodeSettings() {
    return Map.of(
        "PARLEY_ACCESS",
        "open",
        "PARLEY_DOMAIN",
        HOST,
        "PARLEY_HTTPS_HOST",
        HOST,
        "PARLEY_HTTPS_PORT",
        "0",
        "PARLEY_HTTPS_REDIRECT_PORT",
        "0",
        "PARLEY_HTTPS_CERTIFICATE",
        file.toString(),
        "PARLEY_HTTPS_KEY",
        keyFile.toString());
  }

  /// Returns a client context that trusts only this certificate.
  public SSLContext clientContext() throws GeneralSecurityException {
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trustStore);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
