package dev.parley.http.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A private key with the certificates that a server shows for it.
 *
 * @param chain the key's own certificate first, then those of its issuers
 */
public record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {

  public CertifiedKey {
    chain = List.copyOf(chain);
    if (chain.isEmpty()) {
      throw new IllegalArgumentException("the chain has no certificate");
    }
  }

  public X509Certificate certificate() {
    return chain.get(0);
  }

  /** Leaves out the key, which is a secret. */
  @Override
  public String toString() {
    return "certificate " + certificate().getSerialNumber().toString(16);
  }
}
