package dev.parley.node.replication;

import dev.parley.libp2p.Loop;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// A verticle whose start, stop and event-bus handlers run on the event loop of the libp2p host.
/// Connections and streams are confined to that loop, so the protocols need no locks.
public abstract class HostVerticle extends VerticleBase {

  private final Loop loop;
  private final List<MessageConsumer<?>> consumers = new ArrayList<>();

  protected HostVerticle(Loop loop) {
    this.loop = loop;
  }

  /// Starts the protocol, and registers its consumers with [#consume].
  protected abstract Future<?> startOnLoop();

  /// Stops the protocol. Its consumers are already unregistered.
  protected abstract Future<?> stopOnLoop();

  /// Consumes an address until the verticle stops.
  protected final <T> Future<Void> consume(String address, Handler<Message<T>> handler) {
    MessageConsumer<T> consumer = vertx.eventBus().consumer(address, handler);
    consumers.add(consumer);
    return consumer.completion();
  }

  @Override
  public final Future<?> start() {
    return onLoop(this::startOnLoop);
  }

  @Override
  public final Future<?> stop() {
    return onLoop(() -> Future.join(consumers.stream().map(MessageConsumer::unregister).toList()))
        .transform(_ -> onLoop(this::stopOnLoop));
  }

  private Future<Void> onLoop(Supplier<Future<?>> step) {
    Promise<Void> turn = Promise.promise();
    Future<Void> done = turn.future().compose(_ -> step.get()).mapEmpty();
    loop.execute(turn::complete);
    return done;
  }
}
