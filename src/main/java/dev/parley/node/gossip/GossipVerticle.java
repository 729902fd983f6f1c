package dev.parley.node.gossip;

import dev.parley.base.LateInit;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Committed;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.SignalClient;
import dev.parley.node.bus.network.MeshQuery;
import dev.parley.node.replication.HostVerticle;
import dev.parley.node.replication.verification.RecordVerifier;
import io.vertx.core.Future;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// Replicates new records within moments, over GossipSub. Delivery is best effort: anti-entropy
/// sync repairs what gossip loses.
///
/// Outbound, the writer publishes the records of this node's clients on the event bus, and this
/// verticle broadcasts them. Inbound, [RecordValidator] decides which messages are forwarded, and
/// [RecordVerifier] sends their records over the event bus to the writer.
///
/// Deploy it before the host listens, so that the first peer already learns of its protocols.
public final class GossipVerticle extends HostVerticle {

  private final Host host;
  private final Addresses addresses;
  private final RecordVerifier verifier;
  private final GossipOptions options;
  private final ToDoubleFunction<PeerId> syncScore;
  private final PeerListener connections = new Connections();
  @LateInit private RecordGossip gossip;

  /// The consumer of the writer's records. It exists only while there are peers, so that the writer
  /// of a single node does not wake this event loop.
  private @Nullable MessageConsumer<Committed> records;

  public GossipVerticle(
      Host host,
      Addresses addresses,
      RecordVerifier verifier,
      GossipOptions options,
      ToDoubleFunction<PeerId> syncScore) {
    super(host.loop());
    this.host = host;
    this.addresses = addresses;
    this.verifier = verifier;
    this.options = options;
    this.syncScore = syncScore;
  }

  @Override
  protected Future<?> startOnLoop() {
    gossip = new RecordGossip(host, verifier, options, syncScore);
    gossip.signals().handler(new SignalClient(vertx, addresses)::toStreams);
    host.addListener(connections);
    return Future.all(
        consume(addresses.signals(), this::broadcastTypingSignal),
        consume(addresses.mesh(), this::queryMesh));
  }

  private void broadcastRecords(Message<Committed> commit) {
    gossip.committed(commit.body().records());
  }

  private void broadcastTypingSignal(Message<EventQuery.Relay> relay) {
    gossip.signals().publish(relay.body().signal());
  }

  /// Asks the peers for records that a client needs before sync has brought them.
  private void queryMesh(Message<MeshQuery> query) {
    gossip.ask(query.body().domain(), query.body().keys()).onSuccess(query::reply);
  }

  /// Returns the running protocol, for use on the host's loop.
  public RecordGossip gossip() {
    return gossip;
  }

  @Override
  protected Future<?> stopOnLoop() {
    host.removeListener(connections);
    stopBroadcasting();
    return gossip.close();
  }

  private void stopBroadcasting() {
    if (records != null) {
      records.unregister();
      records = null;
    }
  }

  private final class Connections implements PeerListener {

    @Override
    public void connected(Connection connection) {
      if (records == null) {
        records =
            vertx.eventBus().consumer(addresses.stamped(), GossipVerticle.this::broadcastRecords);
      }
    }

    @Override
    public void disconnected(PeerId peer) {
      if (host.connections().isEmpty()) {
        stopBroadcasting();
      }
    }
  }
}
