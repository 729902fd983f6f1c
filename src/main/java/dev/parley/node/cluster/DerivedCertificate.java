package dev.parley.node.cluster;

import dev.parley.base.Digests;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Locale;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;

/// A self-signed TLS certificate and its P-256 key, both derived from a seed, so that all members
/// of a cluster have the same one.
///
/// @param certificate X.509 in DER
/// @param key PKCS #8 in DER
record DerivedCertificate(byte[] certificate, byte[] key) {

  private static final ECDomainParameters CURVE =
      new ECDomainParameters(CustomNamedCurves.getByName("secp256r1"));

  private static final X500Name NAME = new X500Name("CN=parley-cluster");
  private static final Time BEGIN = new Time(Date.from(Instant.parse("2000-01-01T00:00:00Z")));
  private static final Time END = new Time(Date.from(Instant.parse("2999-12-31T00:00:00Z")));

  /// Reduces 512 bits modulo the order of the curve, which makes the bias negligible.
  static DerivedCertificate of(byte[] seed, byte[] more) {
    BigInteger wide = new BigInteger(1, seed).shiftLeft(256).or(new BigInteger(1, more));
    BigInteger key = wide.mod(CURVE.getN().subtract(BigInteger.ONE)).add(BigInteger.ONE);
    byte[] point = CURVE.getG().multiply(key).normalize().getEncoded(false);
    AlgorithmIdentifier ofKey =
        new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, SECObjectIdentifiers.secp256r1);
    ECPrivateKey form = new ECPrivateKey(256, key, new DERBitString(point), null);
    try {
      return new DerivedCertificate(
          certificate(key, new SubjectPublicKeyInfo(ofKey, point)),
          new PrivateKeyInfo(ofKey, form).getEncoded(ASN1Encoding.DER));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  PemKeyCertOptions identity() {
    return new PemKeyCertOptions()
        .setCertValue(pem("CERTIFICATE", certificate))
        .setKeyValue(pem("PRIVATE KEY", key));
  }

  /// Trusts only this certificate.
  PemTrustOptions trust() {
    return new PemTrustOptions().addCertValue(pem("CERTIFICATE", certificate));
  }

  /// Returns a TLS context that presents this certificate, and trusts no other.
  SSLContext context() {
    try {
      Certificate own =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(certificate));
      PrivateKey secret =
          KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key));
      char[] password = "only in memory".toCharArray();
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry("member", secret, password, new Certificate[] {own});
      KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
      keys.init(store, password);
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("every Java has TLS 1.3 with P-256", e);
    }
  }

  private static byte[] certificate(BigInteger key, SubjectPublicKeyInfo publicKey)
      throws IOException {
    AlgorithmIdentifier signing = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
    V3TBSCertificateGenerator content = new V3TBSCertificateGenerator();
    content.setSerialNumber(new ASN1Integer(1));
    content.setIssuer(NAME);
    content.setSubject(NAME);
    content.setStartDate(BEGIN);
    content.setEndDate(END);
    content.setSignature(signing);
    content.setSubjectPublicKeyInfo(publicKey);
    TBSCertificate signed = content.generateTBSCertificate();
    byte[] signature = sign(key, signed.getEncoded(ASN1Encoding.DER));
    return new DERSequence(new ASN1Encodable[] {signed, signing, new DERBitString(signature)})
        .getEncoded(ASN1Encoding.DER);
  }

  private static byte[] sign(BigInteger key, byte[] content) throws IOException {
    ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
    signer.init(true, new ECPrivateKeyParameters(key, CURVE));
    BigInteger[] signature = signer.generateSignature(Digests.sha256(content));
    ASN1Integer r = new ASN1Integer(signature[0]);
    return new DERSequence(new ASN1Encodable[] {r, new ASN1Integer(signature[1])})
        .getEncoded(ASN1Encoding.DER);
  }

  private static Buffer pem(String type, byte[] content) {
    Base64.Encoder lines = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII));
    return Buffer.buffer(
        String.format(
            Locale.ROOT,
            "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n",
            type,
            lines.encodeToString(content)));
  }
}
