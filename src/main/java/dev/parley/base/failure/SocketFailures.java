package dev.parley.base.failure;

import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.unix.Errors;
import io.netty.handler.proxy.ProxyConnectException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Classifies and describes the failures of sockets by their type and error number. The system's
/// messages are in the machine's language.
public final class SocketFailures {

  /// Matches the system call and the error number, which Netty's native transports prepend.
  private static final Pattern NATIVE_ERROR =
      Pattern.compile("\\w+\\(\\.\\.\\) failed with error\\((-?\\d+)\\): ");

  private SocketFailures() {}

  /// Whether the failure, or one of its causes, is a refused connection.
  public static boolean isRefused(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (isRefusal(cause)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isRefusal(Throwable failure) {
    if (!(failure instanceof ConnectException)
        || failure instanceof ConnectTimeoutException
        || failure instanceof ProxyConnectException) {
      return false;
    }
    // Native transports use ConnectException for most other errors too.
    Matcher error = NATIVE_ERROR.matcher(String.valueOf(failure.getMessage()));
    return !error.find() || Integer.parseInt(error.group(1)) == Errors.ERROR_ECONNREFUSED_NEGATIVE;
  }

  /// Describes a refusal, a timeout or a missing route in English, and any other failure with its
  /// own message.
  public static String describe(Throwable failure) {
    if (isRefusal(failure)) {
      return "connection refused";
    }
    if (failure instanceof ConnectTimeoutException) {
      return "the connection timed out";
    }
    if (failure instanceof NoRouteToHostException) {
      // Native transports give it no message, to which Netty then appends the address.
      return "no route to the host";
    }
    String message = failure.getMessage();
    return message == null
        ? "the connection was lost"
        : NATIVE_ERROR.matcher(message).replaceFirst("");
  }
}
