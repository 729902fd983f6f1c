package dev.parley.node.certificates;

import dev.parley.node.http.tls.CertifiedKey;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.math.BigInteger;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Random;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// A self-signed certificate and its key, as PEM.
public record TestCertificate(String certificate, String key) {

  static final Duration LIFETIME = Duration.ofDays(90);

  public static TestCertificate of(String name) {
    return of(name, AcmeFiles.newKey(), Instant.now().minusSeconds(60));
  }

  static TestCertificate of(String name, KeyPair pair, Instant start) {
    X500Name subject = new X500Name("CN=test");
    int kind = NetUtil.isValidIpV4Address(name) ? GeneralName.iPAddress : GeneralName.dNSName;
    String algorithm = pair.getPublic().getAlgorithm().equals("EC") ? "ECDSA" : "RSA";
    try {
      X509CertificateHolder made =
          new JcaX509v3CertificateBuilder(
                  subject,
                  new BigInteger(64, new Random()),
                  Date.from(start),
                  Date.from(start.plus(LIFETIME)),
                  subject,
                  pair.getPublic())
              .addExtension(
                  Extension.subjectAlternativeName,
                  false,
                  new GeneralNames(new GeneralName(kind, name)))
              .addExtension(
                  Extension.authorityKeyIdentifier,
                  false,
                  new AuthorityKeyIdentifier(new byte[] {1}))
              .build(
                  new JcaContentSignerBuilder("SHA256with" + algorithm).build(pair.getPrivate()));
      return new TestCertificate(
          Pem.write("CERTIFICATE", made.getEncoded()),
          Pem.write("PRIVATE KEY", pair.getPrivate().getEncoded()));
    } catch (IOException | OperatorCreationException e) {
      throw new IllegalStateException(e);
    }
  }

  CertifiedKey certified() {
    return new CertifiedKey(Pem.privateKey(key), Pem.certificates(certificate));
  }
}
