package dev.parley.node.http.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Locale;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Gives each handshake the current certificate for its name, or that of a challenge.
final class ServerKeys extends X509ExtendedKeyManager {

  /// The protocol by which an authority asks for the response to its challenge (RFC 8737).
  static final String ACME_PROTOCOL = "acme-tls/1";

  private static final String ALIAS = "node";

  private final Certificates certificates;

  /// Pins the certificate across a handshake's calls for alias, key and chain, so that a concurrent
  /// renewal cannot pair the old key with the new chain.
  @SuppressWarnings("ThreadLocalUsage") // Each server has its own keys.
  private final ThreadLocal<CertifiedKey> chosen = new ThreadLocal<>();

  ServerKeys(Certificates certificates) {
    this.certificates = certificates;
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal[] issuers, SSLEngine engine) {
    CertifiedKey certified =
        ACME_PROTOCOL.equals(engine.getHandshakeApplicationProtocol())
            ? certificates.challenge()
            : certificates.forName(requestedName(engine));
    if (certified == null
        || !certified.certificate().getPublicKey().getAlgorithm().equals(keyType)) {
      return null;
    }
    chosen.set(certified);
    return ALIAS;
  }

  private static String requestedName(SSLEngine engine) {
    return engine.getHandshakeSession() instanceof ExtendedSSLSession session
            && !session.getRequestedServerNames().isEmpty()
            && session.getRequestedServerNames().getFirst() instanceof SNIHostName name
        ? name.getAsciiName().toLowerCase(Locale.ROOT)
        : Certificates.NO_NAME;
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return chosen.get().key();
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return chosen.get().chain().toArray(X509Certificate[]::new);
  }

  @Override
  public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
    return null;
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal[] issuers) {
    return null;
  }

  @Override
  public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
    return null;
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal[] issuers) {
    return null;
  }
}
