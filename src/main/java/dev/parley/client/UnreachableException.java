package dev.parley.client;

import dev.parley.base.HttpsProxy;
import dev.parley.base.MalformedException;
import dev.parley.base.ParleyException;
import dev.parley.base.Stable;
import dev.parley.base.TlsFailure;
import dev.parley.base.failure.SocketFailures;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The node did not respond: it does not run, or the connection failed.
@Stable
public final class UnreachableException extends ParleyException {

  private static final long serialVersionUID = 1;

  /// Matches the HTTP status in the errors by which Netty and the JDK report a proxy's refusal.
  private static final Pattern TUNNEL_STATUS =
      Pattern.compile("(?:status: |Proxy returns \"HTTP/1\\.[01] )(\\d{3})");

  public UnreachableException(URI url, Throwable cause) {
    this(url + ": " + reason(cause), cause);
  }

  private UnreachableException(String what, Throwable cause) {
    super("cannot reach " + what, cause);
  }

  /// Creates the exception for a failed request. The message names the HTTPS proxy, if one was
  /// used.
  public static UnreachableException ofRequest(URI url, Throwable cause) {
    try {
      return HttpsProxy.forUrl(url)
          .map(proxy -> url + " through the proxy " + proxy + " (HTTPS_PROXY): ")
          .map(where -> new UnreachableException(where + reasonWithProxy(cause), cause))
          .orElseGet(() -> new UnreachableException(url, cause));
    } catch (MalformedException unusable) {
      return new UnreachableException(url, unusable);
    }
  }

  /// Describes the failure of a proxied request. DNS and connection errors concern the proxy, the
  /// only host that this machine contacts.
  private static String reasonWithProxy(Throwable cause) {
    Matcher status = TUNNEL_STATUS.matcher(String.valueOf(cause.getMessage()));
    if (status.find()) {
      return status.group(1).equals("407")
          ? "proxy authentication failed (HTTP status 407)"
          : "the proxy opened no tunnel (HTTP status " + status.group(1) + ")";
    }
    if (root(cause) instanceof UnknownHostException) {
      return "the name of the proxy is not known";
    }
    return cause instanceof ConnectException ? SocketFailures.describe(cause) : reason(cause);
  }

  private static String reason(Throwable cause) {
    return TlsFailure.explain(cause).orElseGet(() -> reasonOfConnection(cause));
  }

  private static String reasonOfConnection(Throwable cause) {
    if (cause instanceof UnknownHostException) {
      return "no such host";
    }
    if (cause instanceof TimeoutException || cause.getCause() instanceof TimeoutException) {
      return "the request timed out";
    }
    if (cause instanceof SocketTimeoutException) {
      // This text is the JDK's own, and is never translated.
      return "Connect timed out".equals(cause.getMessage())
          ? "the connection timed out"
          : "the request timed out";
    }
    String reason = SocketFailures.describe(cause);
    return SocketFailures.isRefused(cause) ? reason + "; is the node running?" : reason;
  }

  private static Throwable root(Throwable failure) {
    return failure.getCause() == null ? failure : root(failure.getCause());
  }
}
