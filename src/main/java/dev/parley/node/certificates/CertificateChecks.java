package dev.parley.node.certificates;

import dev.parley.base.MalformedException;
import dev.parley.node.http.tls.CertifiedKey;
import io.netty.util.NetUtil;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/// Validates a certificate against its key, its domain and the current time.
final class CertificateChecks {

  private static final List<Integer> DNS_OR_IP = List.of(2, 7);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private CertificateChecks() {}

  /// Throws [MalformedException] unless the certificate is for its key and for the domain.
  static CertifiedKey requireFit(CertifiedKey certified, String domain) {
    if (!keyMatches(certified)) {
      throw new MalformedException("its first certificate does not belong to the private key");
    }
    List<String> names = names(certified.certificate());
    if (names.stream().noneMatch(name -> covers(name, domain))) {
      throw new MalformedException(
          names.isEmpty()
              ? "the certificate has no subject alternative name, which browsers need"
              : "the certificate is for " + String.join(", ", names) + ", not for " + domain);
    }
    return certified;
  }

  private static boolean keyMatches(CertifiedKey certified) {
    boolean isEc = certified.key().getAlgorithm().equals("EC");
    try {
      Signature signature = Signature.getInstance(isEc ? "SHA256withECDSA" : "SHA256withRSA");
      signature.initSign(certified.key());
      byte[] signed = signature.sign();
      // Verify with a new Signature instance, since the first is bound to the private key's
      // provider.
      Signature check = Signature.getInstance(signature.getAlgorithm());
      check.initVerify(certified.certificate().getPublicKey());
      return check.verify(signed);
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  private static List<String> names(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names == null
          ? List.of()
          : names.stream()
              .filter(name -> DNS_OR_IP.contains(name.get(0)))
              .map(name -> name.get(1).toString().toLowerCase(Locale.ROOT))
              .toList();
    } catch (CertificateParsingException _) {
      throw new MalformedException("the names in the certificate are damaged");
    }
  }

  private static boolean covers(String name, String domain) {
    byte[] address = NetUtil.createByteArrayFromIpAddressString(domain);
    if (address != null) {
      return Arrays.equals(address, NetUtil.createByteArrayFromIpAddressString(name));
    }
    return name.equals(domain) || name.equals(domain.replaceFirst("^[^.]+\\.", "*."));
  }

  static Instant start(CertifiedKey certified) {
    return certified.certificate().getNotBefore().toInstant();
  }

  static Instant end(CertifiedKey certified) {
    return certified.certificate().getNotAfter().toInstant();
  }

  static Duration lifetime(CertifiedKey certified) {
    return Duration.between(start(certified), end(certified));
  }

  static boolean isValid(CertifiedKey certified, Instant now) {
    return !now.isBefore(start(certified)) && now.isBefore(end(certified));
  }

  static String text(Instant time) {
    return TIME.format(time);
  }
}
