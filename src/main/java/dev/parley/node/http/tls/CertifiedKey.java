package dev.parley.node.http.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;

/// A private key with the certificates that a server shows for it.
///
/// @param chain the key's own certificate first, then those of its issuers
public record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {

  public CertifiedKey {
    chain = List.copyOf(chain);
    if (chain.isEmpty()) {
      throw new IllegalArgumentException("the chain has no certificate");
    }
  }

  public X509Certificate certificate() {
    return chain.getFirst();
  }

  /// Who signed the certificate, for people: the organisation, or else the common name.
  public String issuer() {
    X500Name name = X500Name.getInstance(certificate().getIssuerX500Principal().getEncoded());
    for (ASN1ObjectIdentifier part : List.of(BCStyle.O, BCStyle.CN)) {
      RDN[] found = name.getRDNs(part);
      if (found.length > 0) {
        return found[0].getFirst().getValue().toString();
      }
    }
    return name.toString();
  }

  /// Omits the private key, so that it is never logged.
  @Override
  public String toString() {
    return "certificate " + certificate().getSerialNumber().toString(16);
  }
}
