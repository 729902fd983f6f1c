package dev.parley.node.bus.events;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.StoreTimeout;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;

/// Passes fresh and verified signals on to streams and peers. Confined to one Vert.x context.
public final class SignalClient {

  /// The signals that may wait for the store. Further ones fail with [Refusal#OVERLOADED].
  private static final int MAX_IN_FLIGHT = 64;

  private final EventBus bus;
  private final DeliveryOptions timeout;
  private final Addresses addresses;
  private int inFlight;

  public SignalClient(Vertx vertx, Addresses addresses) {
    this.bus = vertx.eventBus();
    this.timeout = StoreTimeout.of(vertx);
    this.addresses = addresses;
  }

  /// Relays a peer's typing signal to local event streams; see [EventQuery.Relay].
  public Future<Boolean> toStreams(Signal signal) {
    if (inFlight >= MAX_IN_FLIGHT) {
      return Future.failedFuture(Refusal.OVERLOADED.toException("the signal queue is full"));
    }
    inFlight++;
    return bus.<Boolean>request(addresses.events(), new EventQuery.Relay(signal), timeout)
        .map(Message::body)
        .onComplete(_ -> inFlight--);
  }

  /// Relays a client's typing signal to local event streams and, if it is accepted, to the peers.
  public Future<Boolean> toStreamsAndPeers(Signal signal) {
    return toStreams(signal)
        .onSuccess(passed -> {
          if (passed) {
            bus.send(addresses.signals(), new EventQuery.Relay(signal));
          }
        });
  }
}
