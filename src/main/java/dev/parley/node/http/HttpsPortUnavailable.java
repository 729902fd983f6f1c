package dev.parley.node.http;

/** The HTTPS port cannot be opened. The cause says why. */
public final class HttpsPortUnavailable extends RuntimeException {

  private static final long serialVersionUID = 1;

  HttpsPortUnavailable(Throwable cause) {
    super(cause);
  }
}
