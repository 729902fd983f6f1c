package dev.parley.node.replication.gossip;

import dev.parley.libp2p.Loop;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Committed;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.SignalClient;
import dev.parley.node.bus.network.MeshQuery;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;

/**
 * Connects gossip with the event bus: publishes to the mesh what the writer has stamped, and asks
 * the mesh for records that a reader misses. It also passes typing signals both ways. Its handlers
 * run on the loop of the libp2p host.
 */
public final class GossipVerticle extends VerticleBase {

  private final RecordGossip gossip;
  private final Loop loop;
  private final Addresses addresses;
  private MessageConsumer<Committed> committed;
  private MessageConsumer<MeshQuery> queries;
  private MessageConsumer<EventQuery.Relay> signals;

  public GossipVerticle(RecordGossip gossip, Loop loop, Addresses addresses) {
    this.gossip = gossip;
    this.loop = loop;
    this.addresses = addresses;
  }

  @Override
  public Future<?> start() {
    Promise<Object> started = Promise.promise();
    loop.execute(() -> consume().onComplete(started::complete, started::fail));
    return started.future();
  }

  private Future<?> consume() {
    committed = vertx.eventBus().consumer(addresses.stamped());
    committed.handler(message -> gossip.committed(message.body().records()));
    queries = vertx.eventBus().consumer(addresses.mesh());
    queries.handler(this::answer);
    signals = vertx.eventBus().consumer(addresses.signals());
    signals.handler(message -> gossip.signals().publish(message.body().signal()));
    gossip.signals().handler(new SignalClient(vertx, addresses)::toStreams);
    return Future.all(committed.completion(), queries.completion(), signals.completion());
  }

  private void answer(Message<MeshQuery> message) {
    MeshQuery query = message.body();
    gossip.ask(query.domain(), query.keys()).onSuccess(message::reply);
  }

  /** Leaves the topics; records of other nodes arrive by sync from now on. */
  @Override
  public Future<?> stop() {
    Promise<Void> stopped = Promise.promise();
    loop.execute(
        () ->
            Future.join(committed.unregister(), queries.unregister(), signals.unregister())
                .eventually(gossip::close)
                .onComplete(done -> stopped.complete()));
    return stopped.future();
  }
}
