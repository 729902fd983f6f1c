package dev.parley.cli;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.Key;
import java.security.KeyStoreException;
import java.security.KeyStoreSpi;
import java.security.Provider;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collections;
import java.util.Date;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A security provider for the read-only key store type `PEM`: a file of trusted certificates, as
/// Linux keeps them. Java has no such type, and the runtime of a release needs one to trust what
/// the system trusts. Only that runtime's `java.security` names this class.
public final class PemTrustStore extends Provider {

  public PemTrustStore() {
    super("PemTrustStore", "1", "Trusted certificates from a PEM file");
    putService(
        new Service(this, "KeyStore", "PEM", Certificates.class.getName(), null, null) {
          @Override
          public Object newInstance(Object parameter) {
            return new Certificates();
          }
        });
  }

  private static final class Certificates extends KeyStoreSpi {

    private static final String READ_ONLY = "a PEM trust store is read-only";

    private final Map<String, Certificate> byAlias = new LinkedHashMap<>();

    @Override
    public void engineLoad(@Nullable InputStream file, char[] password)
        throws CertificateException {
      byAlias.clear();
      if (file != null) {
        for (Certificate next :
            CertificateFactory.getInstance("X.509").generateCertificates(file)) {
          byAlias.put(Integer.toString(byAlias.size()), next);
        }
      }
    }

    @Override
    public Enumeration<String> engineAliases() {
      return Collections.enumeration(byAlias.keySet());
    }

    @Override
    public int engineSize() {
      return byAlias.size();
    }

    @Override
    public boolean engineContainsAlias(String alias) {
      return byAlias.containsKey(alias);
    }

    @Override
    public boolean engineIsCertificateEntry(String alias) {
      return byAlias.containsKey(alias);
    }

    @Override
    public @Nullable Certificate engineGetCertificate(String alias) {
      return byAlias.get(alias);
    }

    @Override
    public @Nullable String engineGetCertificateAlias(Certificate certificate) {
      return byAlias.keySet().stream()
          .filter(alias -> requireNonNull(byAlias.get(alias)).equals(certificate))
          .findFirst()
          .orElse(null);
    }

    @Override
    public @Nullable Date engineGetCreationDate(String alias) {
      return byAlias.containsKey(alias) ? new Date(0) : null;
    }

    @Override
    public boolean engineIsKeyEntry(String alias) {
      return false;
    }

    @Override
    public @Nullable Key engineGetKey(String alias, char[] password) {
      return null;
    }

    @Override
    public Certificate @Nullable [] engineGetCertificateChain(String alias) {
      return null;
    }

    @Override
    public void engineSetKeyEntry(String alias, Key key, char[] password, Certificate[] chain)
        throws KeyStoreException {
      throw new KeyStoreException(READ_ONLY);
    }

    @Override
    public void engineSetKeyEntry(String alias, byte[] key, Certificate[] chain)
        throws KeyStoreException {
      throw new KeyStoreException(READ_ONLY);
    }

    @Override
    public void engineSetCertificateEntry(String alias, Certificate certificate)
        throws KeyStoreException {
      throw new KeyStoreException(READ_ONLY);
    }

    @Override
    public void engineDeleteEntry(String alias) throws KeyStoreException {
      throw new KeyStoreException(READ_ONLY);
    }

    @Override
    public void engineStore(OutputStream file, char[] password) throws IOException {
      throw new IOException(READ_ONLY);
    }
  }
}
