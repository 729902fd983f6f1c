package dev.parley.node.http.tls;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The certificates of the HTTPS listener. Each handshake reads them, so a new one needs no restart
/// and leaves open connections alone. Thread-safe.
///
/// Until there is a certificate, every handshake but that of a challenge fails. A self-signed one
/// would make browsers warn, and would teach people to ignore the warning.
public final class Certificates {

  /// The server name of a handshake without SNI, as from a client that connects to an IP address.
  public static final String NO_NAME = "";

  private final Promise<Void> first = Promise.promise();
  private volatile @Nullable CertifiedKey current;
  private volatile @Nullable CertifiedKey challenge;
  private volatile Map<String, Certificates> former = Map.of();

  /// Uses a certificate for all new connections.
  public void set(CertifiedKey certified) {
    current = certified;
    first.tryComplete();
  }

  public @Nullable CertifiedKey current() {
    return current;
  }

  /// Sets where the certificates of the node's former names are, by name in lower case.
  public void setFormer(Map<String, Certificates> byName) {
    former = Map.copyOf(byName);
  }

  /// The certificate for the name that a client asks for (SNI).
  @Nullable CertifiedKey forName(String name) {
    CertifiedKey own = former.getOrDefault(name, this).current;
    return own == null ? current : own;
  }

  /// Succeeds when the first certificate is set.
  public Future<Void> first() {
    return first.future();
  }

  /// Sets the certificate for `acme-tls/1` validation handshakes (RFC 8737).
  public void setChallenge(CertifiedKey certified) {
    challenge = certified;
  }

  public void clearChallenge() {
    challenge = null;
  }

  /// Returns the certificate of the pending ACME challenge.
  @Nullable CertifiedKey challenge() {
    return challenge;
  }
}
