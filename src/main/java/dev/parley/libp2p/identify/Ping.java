package dev.parley.libp2p.identify;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.keys.PeerId;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The ping protocol, both sides. One stream for each peer is kept open; if the peer closes it, as
/// some do after ten seconds, the next ping opens a new one.
public final class Ping {

  public static final String PROTOCOL = "/ipfs/ping/1.0.0";

  /// The length of a ping and of its echo.
  static final int LENGTH = 32;

  static final long TIMEOUT_MILLIS = 10_000;

  /// The ping stream limits: those of other implementations, plus one outbound while its
  /// predecessor closes.
  private static final StreamLimits LIMITS = new StreamLimits(2, 2);

  private final Host host;
  private final Map<PeerId, Pinger> pingers = new LinkedHashMap<>();
  private boolean closed;

  /// Registers the protocol handler; the host must be ready for that.
  public Ping(Host host) {
    this.host = host;
    host.handle(PROTOCOL, LIMITS, stream -> new PingResponder(stream, host.loop()));
  }

  /// The round trip to a peer in milliseconds, connecting first where needed.
  public Future<Long> ping(PeerId peer) {
    if (closed) {
      return Future.failedFuture(new Libp2pException(Reason.CLOSED, "the host is closed"));
    }
    return pingers.computeIfAbsent(peer, pinged -> new Pinger(host, pinged, this::gone)).ping();
  }

  private void gone(Pinger pinger) {
    pingers.remove(pinger.peer(), pinger);
  }

  /// Unregisters the ping handler, and closes the open pingers.
  public void close() {
    closed = true;
    host.unhandle(PROTOCOL);
    List.copyOf(pingers.values()).forEach(Pinger::close);
  }
}
