package dev.parley.client;

import dev.parley.base.Stable;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeoutException;

/** The node did not respond: it does not run, or the connection failed. */
@Stable
public final class UnreachableException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public UnreachableException(URI url, Throwable cause) {
    super("cannot reach " + url + ": " + reason(cause), cause);
  }

  /** Whether a connection was established, so that the node may have received the request. */
  boolean isConnected() {
    return !(getCause() instanceof ConnectException || getCause() instanceof UnknownHostException);
  }

  private static String reason(Throwable cause) {
    if (root(cause) instanceof GeneralSecurityException refused) {
      return "its certificate was refused: " + refused.getMessage();
    }
    if (cause instanceof UnknownHostException) {
      return "no such host";
    } else if (cause instanceof TimeoutException) {
      return "no answer in time";
    } else if (cause instanceof ConnectException
        && String.valueOf(cause.getMessage()).contains("timed out")) {
      return "the connection timed out";
    } else if (cause instanceof SocketTimeoutException) {
      return "Connect timed out".equals(cause.getMessage())
          ? "the connection timed out"
          : "no answer in time";
    } else if (cause instanceof ConnectException) {
      return "connection refused; is the node running?";
    }
    String message = cause.getMessage();
    return message == null ? "the connection was lost" : message;
  }

  private static Throwable root(Throwable failure) {
    return failure.getCause() == null ? failure : root(failure.getCause());
  }
}
