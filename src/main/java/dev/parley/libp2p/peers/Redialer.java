package dev.parley.libp2p.peers;

import dev.parley.base.Backoff;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.Multiaddr;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/// Redials one peer that should stay connected. The backoff runs from the start of the last dial.
/// Confined to the host's event loop.
public final class Redialer {

  /// The head start of TCP over WebSocket addresses. It is short, since a firewall may let TCP
  /// dials hang.
  private static final long WEB_SOCKET_DELAY_MILLIS = 500;

  private static final long NOT_WAITING = Long.MIN_VALUE;

  private final Host host;
  private long waitingSince = NOT_WAITING;
  private double jitter;
  private boolean dialling;
  private int failures;

  public Redialer(Host host) {
    this.host = host;
  }

  /// When the next dial is due on the loop's clock; never while one is running.
  public long dueAt(Backoff backoff, int retries) {
    if (dialling) {
      return Long.MAX_VALUE;
    }
    return waitingSince == NOT_WAITING
        ? NOT_WAITING
        : waitingSince + backoff.jittered(retries, jitter);
  }

  public void waitFromNow() {
    waitingSince = host.loop().now();
    jitter = host.loop().random().nextDouble();
  }

  public void stopWaiting() {
    waitingSince = NOT_WAITING;
  }

  /// Returns the number of consecutive failed dials.
  public int failures() {
    return failures;
  }

  /// Resets the backoff once the peer is connected.
  public void connected() {
    failures = 0;
  }

  /// Dials the peer's addresses, which the host merges into one connection attempt.
  public Future<Connection> dial(Collection<Multiaddr> addresses) {
    dialling = true;
    waitFromNow();
    return connect(addresses)
        .andThen(done -> {
          dialling = false;
          failures = done.succeeded() ? 0 : failures + 1;
        });
  }

  /// Dials TCP before WebSocket, since it is cheaper and needs no proxy.
  private Future<Connection> connect(Collection<Multiaddr> addresses) {
    List<Multiaddr> tcp = addresses.stream().filter(one -> !one.isWebSocket()).toList();
    List<Multiaddr> webSocket = addresses.stream().filter(Multiaddr::isWebSocket).toList();
    if (tcp.isEmpty() || webSocket.isEmpty()) {
      return connectAny(addresses);
    }
    Loop.Timer late = host.loop().schedule(WEB_SOCKET_DELAY_MILLIS, () -> connectAny(webSocket));
    return connectAny(tcp)
        .onComplete(_ -> late.cancel())
        .recover(first ->
            connectAny(webSocket).recover(second -> Future.failedFuture(both(first, second))));
  }

  private Future<Connection> connectAny(Collection<Multiaddr> addresses) {
    List<Future<Connection>> dials = addresses.stream().map(host::connect).toList();
    return Future.any(dials).transform(_ -> mostTelling(dials));
  }

  private static Future<Connection> mostTelling(List<Future<Connection>> dials) {
    return dials.stream()
        .filter(Future::succeeded)
        .findFirst()
        .or(() -> dials.stream().filter(dial -> isConclusive(dial.cause())).findFirst())
        .orElse(dials.getFirst());
  }

  private static Throwable both(Throwable tcp, Throwable webSocket) {
    if (isConclusive(tcp)) {
      return tcp;
    }
    if (isConclusive(webSocket) || Objects.equals(tcp.getMessage(), webSocket.getMessage())) {
      return webSocket;
    }
    String message = webSocket.getMessage() + "; and before that: " + tcp.getMessage();
    return new Libp2pException(Reason.UNREACHABLE, message);
  }

  /// Whether a dial was denied or reached another peer id, which is more informative than a
  /// timeout.
  private static boolean isConclusive(Throwable failure) {
    return failure instanceof Libp2pException known
        && (known.reason() == Reason.DENIED || known.answered() != null);
  }
}
