package dev.parley.base.netty;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.stream.IntStream;

/// A server cannot listen on its address. Java reports all causes with one type and with a message
/// in the machine's language, so the cause is found by binding test sockets.
public final class PortUnavailableException extends BindException {

  private static final long serialVersionUID = 1;

  private static final int FIRST_UNPRIVILEGED_PORT = 1024;

  /// How many privileged ports are tried, since some may be in use.
  private static final int PORTS_TO_TRY = 8;

  public enum Reason {
    UNKNOWN_HOST("there is no such host"),
    FOREIGN_ADDRESS("this machine does not have this address"),
    PRIVILEGED("this user may not open that port"),
    IN_USE("the port is in use"),
    /// The test sockets found nothing wrong, so the message is that of the original failure.
    OTHER("");

    private final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  private final String host;
  private final int port;
  private final Reason reason;

  private PortUnavailableException(String host, int port, Reason reason, Throwable failure) {
    super(reason == Reason.OTHER ? String.valueOf(failure.getMessage()) : reason.text);
    initCause(failure);
    this.host = host;
    this.port = port;
    this.reason = reason;
  }

  /// Diagnoses a failed bind. Blocks while it resolves a host name, but not for an IP address.
  public static PortUnavailableException diagnose(String host, int port, Throwable failure) {
    return new PortUnavailableException(host, port, probe(host, port), failure);
  }

  /// Diagnoses a failed bind on a worker thread, and fails with the result.
  public static <T> Future<T> diagnose(Vertx vertx, String host, int port, Throwable failure) {
    return vertx
        .executeBlocking(() -> diagnose(host, port, failure), false)
        .compose(Future::failedFuture);
  }

  private static Reason probe(String host, int port) {
    InetAddress address = new InetSocketAddress(host, port).getAddress();
    if (address == null) {
      return Reason.UNKNOWN_HOST;
    }
    if (canBind(address, port)) {
      return Reason.OTHER;
    }
    if (!canBind(address, 0)) {
      // If the loopback address fails too, the process can open no socket at all.
      return canBind(InetAddress.getLoopbackAddress(), 0) ? Reason.FOREIGN_ADDRESS : Reason.OTHER;
    }
    return port < FIRST_UNPRIVILEGED_PORT && !canBindPrivilegedPortAbove(address, port)
        ? Reason.PRIVILEGED
        : Reason.IN_USE;
  }

  /// Tries the following ports, because Linux can permit all ports from a configured one on.
  private static boolean canBindPrivilegedPortAbove(InetAddress address, int port) {
    return IntStream.range(port + 1, FIRST_UNPRIVILEGED_PORT)
        .limit(PORTS_TO_TRY)
        .anyMatch(other -> canBind(address, other));
  }

  /// The socket never listens, so it accepts no client and blocks no other probe.
  private static boolean canBind(InetAddress address, int port) {
    try (Socket socket = new Socket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(address, port));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  public String host() {
    return host;
  }

  public int port() {
    return port;
  }

  public Reason reason() {
    return reason;
  }
}
