package dev.parley.libp2p.host;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.base.TokenBucket;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.HostStats.Refusal;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.host.Upgrader.Upgraded;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PublicKey;
import dev.parley.libp2p.multistream.Multistream;
import dev.parley.libp2p.transport.Duplex;
import dev.parley.libp2p.transport.DuplexStream;
import dev.parley.libp2p.yamux.YamuxSession;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An authenticated, multiplexed connection to a peer.
final class PeerConnection implements Connection {

  private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);

  /// The timeout of a stream's protocol negotiation, as in js-libp2p.
  private static final long NEGOTIATION_MILLIS = 10_000;

  /// The rate limit on rejected streams, which cost the peer nothing. Exceeding it closes the
  /// connection.
  private static final int REFUSED_AT_ONCE = 500;

  private static final int REFUSED_PER_SECOND = 50;

  /// The background protocols, whose streams do not mark a connection as in use.
  private static final Set<String> UPKEEP =
      Set.of("/ipfs/id/1.0.0", "/ipfs/id/push/1.0.0", "/ipfs/ping/1.0.0");

  private final HostContext context;
  private final Upgraded upgraded;
  private final YamuxSession session;
  private final PeerId remotePeer;
  private final long openedAt;
  private final Set<Stream> streams = new LinkedHashSet<>();
  private final Promise<Void> closed = Promise.promise();
  private final TokenBucket refusals;
  private StreamCounts counts = new StreamCounts();
  private @Nullable BiConsumer<PeerConnection, @Nullable Throwable> closeHandler;

  /// The guest state, while the peer is still a guest.
  private @Nullable GuestConnection guest;

  private int inboundOpen;
  private int streamsInUse;
  private long lastUsedAt;
  private @Nullable PeerInfo info;
  private boolean closing;

  PeerConnection(Upgraded upgraded, HostContext context) {
    this.upgraded = upgraded;
    this.session = upgraded.session();
    this.remotePeer = upgraded.remoteKey().peerId();
    this.context = context;
    this.openedAt = context.loop().now();
    this.lastUsedAt = openedAt;
    this.refusals = new TokenBucket(REFUSED_PER_SECOND, REFUSED_AT_ONCE, openedAt);
  }

  /// Shares the per-protocol stream counts with the peer's other connections.
  void countIn(StreamCounts ofPeer) {
    counts = ofPeer;
  }

  /// Restricts the connection to the admission protocol; null lifts the restriction.
  void restrictTo(@Nullable GuestConnection guest) {
    this.guest = guest;
  }

  /// Begins to accept streams. The handler is called once when the connection has ended; a second
  /// call replaces it.
  void start(BiConsumer<PeerConnection, @Nullable Throwable> handler) {
    boolean started = closeHandler != null;
    closeHandler = handler;
    if (started) {
      return;
    }
    session.closeHandler(cause -> {
      closing = true;
      requireNonNull(closeHandler).accept(this, cause);
      closed.tryComplete();
    });
    session.streamHandler(this::accept);
  }

  @Override
  public PeerId remotePeer() {
    return remotePeer;
  }

  @Override
  public PublicKey remoteKey() {
    return upgraded.remoteKey();
  }

  @Override
  public byte[] handshakeHash() {
    return upgraded.handshakeHash().clone();
  }

  @Override
  public Multiaddr localAddress() {
    return upgraded.link().localAddress();
  }

  @Override
  public Multiaddr remoteAddress() {
    return upgraded.link().remoteAddress();
  }

  @Override
  public boolean isInitiator() {
    return upgraded.initiator();
  }

  @Override
  public long openedAt() {
    return openedAt;
  }

  @Override
  public long roundTripMillis() {
    return session.roundTripMillis();
  }

  @Override
  public List<Stream> streams() {
    return List.copyOf(streams);
  }

  @Override
  public @Nullable PeerInfo info() {
    return info;
  }

  void identified(PeerInfo info) {
    this.info = info;
  }

  /// Returns the number of open streams, excluding those of background protocols.
  int streamsInUse() {
    return streamsInUse;
  }

  int streamCount() {
    return streams.size();
  }

  /// Returns when the last application stream was opened or closed.
  long lastUsedAt() {
    return lastUsedAt;
  }

  @Override
  public Future<Stream> open(List<String> protocols) {
    if (protocols.isEmpty()) {
      throw new IllegalArgumentException("a stream is opened in some protocol");
    }
    if (closing) {
      return Future.failedFuture(new Libp2pException(Reason.CLOSED, "the connection is closed"));
    }
    if (guest != null && !protocols.equals(List.of(guest.protocol()))) {
      return Future.failedFuture(new Libp2pException(Reason.DENIED, "the peer is only a guest"));
    }
    Slot slot = new Slot(true);
    Duplex duplex;
    try {
      duplex = new WatchedDuplex(session.open(), slot::gone);
    } catch (Libp2pException refused) {
      return Future.failedFuture(refused);
    }
    if (protocols.size() == 1) {
      String only = protocols.getFirst();
      return started(duplex, only, slot, () -> Multistream.proposeLazily(duplex, only));
    }
    return Multistream.propose(duplex, protocols, context.loop(), NEGOTIATION_MILLIS)
        .onFailure(duplex::close)
        .compose(agreed -> started(duplex, agreed, slot, () -> duplex));
  }

  private Future<Stream> started(
      Duplex duplex, String protocol, Slot slot, Supplier<Duplex> negotiated) {
    if (!slot.take(protocol)) {
      Libp2pException full = tooMany("too many streams are open in " + protocol + "");
      duplex.close(full);
      return Future.failedFuture(full);
    }
    return Future.succeededFuture(slot.fill(negotiated.get(), protocol));
  }

  private static Libp2pException tooMany(String message) {
    return new Libp2pException(Reason.LIMIT, message);
  }

  private void accept(Duplex duplex) {
    int limit =
        guest == null ? context.limits().streamsPerConnection() : GuestConnection.MAX_STREAMS;
    if (inboundOpen >= limit) {
      refuse(duplex, Refusal.STREAMS, tooMany("the peer has too many open streams"));
      return;
    }
    inboundOpen++;
    Slot slot = new Slot(false);
    Duplex watched = new WatchedDuplex(duplex, slot::gone);
    Multistream.answer(watched, this::speaks, this::protocols, context.loop(), NEGOTIATION_MILLIS)
        .onSuccess(agreed -> serve(watched, agreed, slot))
        .onFailure(failure -> refuse(watched, Refusal.PROTOCOL, failure));
  }

  private boolean speaks(String protocol) {
    return (guest == null || guest.mayUse(protocol)) && context.protocols().speaks(protocol);
  }

  private List<String> protocols() {
    return guest == null ? context.protocols().names() : List.of(guest.protocol());
  }

  /// Resets a refused stream; ends the connection after too many of them.
  private void refuse(Duplex duplex, Refusal why, Throwable cause) {
    if (closing || session.isClosed()) {
      return;
    }
    context.counters().refused(why);
    duplex.close(cause);
    if (guest != null) {
      guest.streamRefused();
    } else if (!refusals.tryTake(context.loop().now())) {
      abort(new Libp2pException(Reason.VIOLATION, "too many refused streams"));
    }
  }

  void abort(Throwable cause) {
    closing = true;
    session.close(cause);
  }

  private void serve(Duplex duplex, String protocol, Slot slot) {
    if (guest != null) {
      guest.used(protocol);
      if (closing) {
        return;
      }
    }
    Handler<Stream> handler = context.protocols().handler(protocol);
    if (handler == null || !slot.take(protocol)) {
      String message = "the peer has too many open streams in " + protocol + "";
      refuse(duplex, Refusal.STREAMS, tooMany(message));
      return;
    }
    Stream stream = slot.fill(duplex, protocol);
    try {
      handler.handle(stream);
    } catch (RuntimeException e) {
      LOG.warn("the handler of {} failed; the stream is reset", protocol, e);
      stream.reset();
    }
  }

  @Override
  public boolean isClosed() {
    return closing;
  }

  @Override
  public Future<Void> close(String reason) {
    if (!closing) {
      closing = true;
      LOG.debug("closing the connection to {}: {}", remotePeer, reason);
      session.close(null);
    }
    return closed.future();
  }

  @Override
  public String toString() {
    return (isInitiator() ? "to " : "from ") + remotePeer + " at " + remoteAddress();
  }

  /// Accounts for one stream in the connection's limits, from its first byte until it ends.
  private final class Slot {

    private final boolean initiator;
    @LateInit private StreamCounts counted;
    private @Nullable String protocol;
    @LateInit private Stream stream;
    private boolean gone;

    private Slot(boolean initiator) {
      this.initiator = initiator;
    }

    private boolean take(String wanted) {
      var limits = context.protocols().limits(wanted);
      int limit = initiator ? limits.outbound() : limits.inbound();
      if (gone || !counts.take(wanted, initiator, limit)) {
        return false;
      }
      counted = counts;
      protocol = wanted;
      return true;
    }

    private Stream fill(Duplex duplex, String protocol) {
      stream = new DuplexStream(duplex, protocol, PeerConnection.this, initiator);
      streams.add(stream);
      used(1);
      return stream;
    }

    private void gone() {
      gone = true;
      inboundOpen -= initiator ? 0 : 1;
      if (protocol != null) {
        counted.release(protocol, initiator);
        used(streams.remove(stream) ? -1 : 0);
      }
    }

    private void used(int more) {
      if (!UPKEEP.contains(protocol)) {
        streamsInUse += more;
        lastUsedAt = context.loop().now();
      }
    }
  }
}
