package dev.parley.libp2p.gossipsub;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.gossipsub.Rpc.PeerHint;
import dev.parley.libp2p.identify.Envelope;
import dev.parley.libp2p.identify.PeerRecord;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.request.MessageBudget;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Connects a router to a host: finds the peers with pubsub and manages their streams.
final class HostStreams implements PeerListener, RouterHost {

  private static final Logger LOG = LoggerFactory.getLogger(HostStreams.class);

  /// The pubsub stream limits. Inbound, they allow one stream per connection of a peer, plus a
  /// replacement.
  private static final StreamLimits LIMITS = new StreamLimits(8, 4);

  /// How long to wait for identify before probing a peer's pubsub support by opening a stream.
  private static final long IDENTIFY_MILLIS = 5_000;

  /// The maximum number of concurrent dials to peers learned from peer exchange.
  private static final int MAX_DIALS = 8;

  /// The time to live of addresses learned from peer exchange.
  private static final long RECORD_MILLIS = 600_000;

  private final Host host;
  private final GossipRouter router;
  private final MessageBudget partialRpcs;
  private final Map<PeerId, PeerStreams> streams = new LinkedHashMap<>();
  private int dials;
  private boolean closed;

  HostStreams(Host host, GossipOptions options) {
    this.host = host;
    this.partialRpcs = new MessageBudget(options.limits().budgetBytes());
    this.router = new GossipRouter(host.key(), host.loop(), options, this);
  }

  GossipRouter router() {
    return router;
  }

  void start() {
    Protocol.IDS.forEach(id -> host.handle(id, LIMITS, this::accept));
    host.addListener(this);
    for (Connection connection : host.connections()) {
      connected(connection);
      if (connection.info() != null) {
        identified(connection, connection.info());
      }
    }
  }

  private void accept(Stream stream) {
    if (closed) {
      stream.reset();
      return;
    }
    with(stream.connection()).accept(stream);
  }

  private PeerStreams with(Connection connection) {
    return streams.computeIfAbsent(
        connection.remotePeer(), _ -> new PeerStreams(host, router, partialRpcs, connection));
  }

  @Override
  public void connected(Connection connection) {
    host.loop()
        .schedule(
            IDENTIFY_MILLIS,
            () -> {
              if (!closed && !connection.isClosed() && connection.info() == null) {
                with(connection).open();
              }
            });
  }

  @Override
  public void identified(Connection connection, PeerInfo info) {
    if (!closed && info.protocols().stream().anyMatch(Protocol.IDS::contains)) {
      with(connection).identified();
    }
  }

  @Override
  public void disconnected(PeerId peer) {
    PeerStreams gone = streams.remove(peer);
    if (gone != null) {
      gone.close();
    }
  }

  @Override
  public void ban(PeerId peer, long durationMillis, String reason) {
    host.ban(peer, durationMillis, reason);
  }

  @Override
  public void connect(PeerId peer) {
    host.protect(peer, "pubsub");
    dial(peer);
  }

  @Override
  public boolean reconnect(PeerId peer) {
    PeerStreams silent = streams.get(peer);
    return silent != null && silent.reconnect();
  }

  @Override
  public void discovered(PeerHint hint) {
    try {
      PeerId peer = PeerId.of(hint.peer());
      if (peer.equals(host.peerId()) || host.connection(peer) != null || dials >= MAX_DIALS) {
        return;
      }
      if (hint.signedRecord().length > 0) {
        PeerRecord known = PeerRecord.open(Envelope.decode(hint.signedRecord()));
        if (!known.peer().equals(peer)) {
          return;
        }
        host.addressBook().add(peer, known.addresses(), RECORD_MILLIS);
      }
      if (!host.addressBook().addresses(peer).isEmpty()) {
        dial(peer);
      }
    } catch (MalformedException e) {
      LOG.debug("a malformed peer record in a PRUNE: {}", e.getMessage());
    }
  }

  private void dial(PeerId peer) {
    dials++;
    host.connect(peer)
        .onComplete(done -> {
          dials--;
          if (done.failed()) {
            LOG.debug("{} cannot be dialled: {}", peer, done.cause().getMessage());
          }
        });
  }

  void close() {
    if (closed) {
      return;
    }
    router.close();
    closed = true;
    host.removeListener(this);
    Protocol.IDS.forEach(host::unhandle);
    List.copyOf(streams.values()).forEach(PeerStreams::close);
    streams.clear();
  }
}
