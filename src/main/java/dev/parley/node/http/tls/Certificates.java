package dev.parley.node.http.tls;

import io.vertx.core.Future;
import io.vertx.core.Promise;

/**
 * The certificates of the HTTPS listener. Each handshake reads them, so a new one needs no restart
 * and leaves open connections alone. Thread-safe.
 *
 * <p>Until there is a certificate, every handshake but that of a challenge fails. A self-signed one
 * would make browsers warn, and would teach people to ignore the warning.
 */
public final class Certificates {

  private final Promise<Void> first = Promise.promise();
  private volatile CertifiedKey current;
  private volatile CertifiedKey challenge;

  /** Uses a certificate for all new connections. */
  public void set(CertifiedKey certified) {
    current = certified;
    first.tryComplete();
  }

  /** Null until the first one is set. */
  public CertifiedKey current() {
    return current;
  }

  /** Succeeds when the first certificate is set. */
  public Future<Void> first() {
    return first.future();
  }

  /** Answers handshakes of the protocol {@code acme-tls/1} (RFC 8737) with this certificate. */
  public void setChallenge(CertifiedKey certified) {
    challenge = certified;
  }

  public void clearChallenge() {
    challenge = null;
  }

  /** Null unless a challenge is open. */
  CertifiedKey challenge() {
    return challenge;
  }
}
