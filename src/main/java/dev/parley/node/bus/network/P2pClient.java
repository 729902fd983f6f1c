package dev.parley.node.bus.network;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcomes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Client of the peer-to-peer verticles on the event bus. Confined to one Vert.x context.
///
/// The state is cached for a second, so that many clients add no load to the gossip event loop.
public final class P2pClient {

  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// Both timeouts together are shorter than the two seconds that a read may wait for a record.
  private static final long STATE_TIMEOUT_MS = 400;

  private static final long FETCH_TIMEOUT_MS = 1_500;

  /// The limit of concurrent queries to the mesh; further ones end at once without a record.
  private static final int MAX_FETCHES = 8;

  private final Vertx vertx;
  private final Addresses addresses;
  private final LongSupplier nanoTime;
  private final Map<List<Hash>, Future<Boolean>> fetches = new HashMap<>();
  private @Nullable NetworkState known;
  private long knownAt;
  private @Nullable Future<NetworkState> asking;

  public P2pClient(Vertx vertx, Addresses addresses, LongSupplier nanoTime) {
    this.vertx = vertx;
    this.addresses = addresses;
    this.nanoTime = nanoTime;
  }

  /// The state of the network, at most a second old. It may be older while the verticle is busy,
  /// and is [NetworkState#ALONE] if there is no such verticle. Never fails.
  public Future<NetworkState> state() {
    if (asking != null) {
      return asking;
    }
    if (known != null && nanoTime.getAsLong() - knownAt < FRESH_NANOS) {
      return Future.succeededFuture(known);
    }
    // Assign the pending request before adding its callback, which may run synchronously.
    asking =
        currentState(STATE_TIMEOUT_MS).otherwise(_ -> known == null ? NetworkState.ALONE : known);
    return asking.onSuccess(this::remember);
  }

  /// The state of the network without the cache; [NetworkState#ALONE] if there is no such verticle.
  /// Fails if the verticle does not respond in time.
  public Future<NetworkState> currentState(long timeoutMs) {
    return this.<NetworkState>ask(addresses.network(), new NetworkQuery(), timeoutMs)
        .recover(failure ->
            failure instanceof ReplyException reply
                    && reply.failureType() == ReplyFailure.NO_HANDLERS
                ? Future.succeededFuture(NetworkState.ALONE)
                : Future.failedFuture(failure));
  }

  private void remember(NetworkState state) {
    asking = null;
    known = state;
    knownAt = nanoTime.getAsLong();
  }

  /// Asks the mesh for a record that this node does not have. Does nothing unless the node is
  /// catching up, because a node in sync has all records.
  ///
  /// @return whether the record arrived and can be read now; never fails
  public Future<Boolean> fetch(Domain domain, Hash key) {
    return fetch(domain, List.of(key));
  }

  /// Fetches several records from peers in one query, and returns whether any arrived.
  public Future<Boolean> fetch(Domain domain, List<Hash> keys) {
    return state()
        .compose(
            state -> state.catchingUp() ? askPeers(domain, keys) : Future.succeededFuture(false));
  }

  /// Fetches records that are known to exist from the peers, even if the node is not catching up.
  public Future<Boolean> askPeers(Domain domain, List<Hash> keys) {
    Future<Boolean> running = fetches.get(keys);
    if (running != null) {
      return running;
    }
    if (fetches.size() == MAX_FETCHES) {
      return Future.succeededFuture(false);
    }
    Future<Boolean> fetch =
        this.<Outcomes>ask(addresses.mesh(), new MeshQuery(domain, keys), FETCH_TIMEOUT_MS)
            .map(P2pClient::isStored)
            .otherwise(false);
    fetches.put(keys, fetch);
    return fetch.onSuccess(_ -> fetches.remove(keys));
  }

  private static boolean isStored(Outcomes answer) {
    return answer.outcomes().stream()
        .anyMatch(outcome -> outcome.status() != Outcome.Status.REFUSED);
  }

  private <T> Future<T> ask(String address, Object question, long timeoutMs) {
    DeliveryOptions options = new DeliveryOptions().setSendTimeout(timeoutMs);
    return vertx.eventBus().<T>request(address, question, options).map(Message::body);
  }
}
