package dev.parley.node.bus.network;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcomes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class P2pClientTest {

  private static final Addresses ADDRESSES =
      Addresses.of(NodeId.parse("16Uiu2HAmLhLvBoYaoZfaMUKuibM6ac163GwKY74c5kiSLg5KvLpY"));
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final AtomicLong nanos = new AtomicLong();
  private final P2pClient client = new P2pClient(vertx, ADDRESSES, nanos::get);
  private final List<Message<Object>> asked = new CopyOnWriteArrayList<>();
  private volatile boolean silent;
  private volatile NetworkState state = known(true, "one");

  @BeforeEach
  void register() {
    BusCodec.registerAll(vertx.eventBus());
  }

  @AfterEach
  void close() {
    onContext(vertx::close);
  }

  @Test
  void without_a_network_verticle_the_node_reports_no_peers() {
    assertThat(onContext(client::state)).isEqualTo(NetworkState.ALONE);
  }

  @Test
  void a_network_that_starts_later_is_noticed() {
    onContext(client::state);
    answer();
    nanos.addAndGet(SECOND);
    assertThat(onContext(client::state)).isEqualTo(state);
  }

  @Test
  void the_network_state_is_cached_for_a_second() {
    answer();
    assertThat(onContext(client::state)).isEqualTo(state);
    NetworkState first = state;
    state = known(false, "two");
    nanos.addAndGet(SECOND - 1);
    assertThat(onContext(client::state)).isEqualTo(first);
    nanos.addAndGet(1);
    assertThat(onContext(client::state)).isEqualTo(state);
    assertThat(asked).hasSize(2);
  }

  @Test
  void concurrent_callers_share_one_request() {
    answer();
    onContext(() -> Future.all(client.state(), client.state(), client.state()));
    assertThat(asked).hasSize(1);
  }

  @Test
  void the_last_state_is_used_while_the_network_is_too_busy_to_answer() {
    answer();
    onContext(client::state);
    silent = true;
    nanos.addAndGet(SECOND);
    assertThat(onContext(client::state)).isEqualTo(state);
  }

  @Test
  void the_state_of_a_stopped_network_is_dropped() {
    MessageConsumer<Object> consumer = answer();
    onContext(client::state);
    onContext(consumer::unregister);
    nanos.addAndGet(SECOND);
    assertThat(onContext(client::state)).isEqualTo(NetworkState.ALONE);
  }

  @Test
  void concurrent_fetches_are_limited_and_the_excess_is_dropped() {
    answer();
    onContext(client::state);
    List<Future<Boolean>> fetches = new ArrayList<>();
    onContext(() -> {
      for (int i = 0; i < 20; i++) {
        fetches.add(client.fetch(Domain.IDENTITY, hash(i)));
      }
      return Future.join(fetches).otherwiseEmpty();
    });
    assertThat(asked).filteredOn(message -> message.body() instanceof MeshQuery).hasSize(8);
    assertThat(fetches).filteredOn(Future::result).hasSize(8);
    assertThat(onContext(() -> client.fetch(Domain.IDENTITY, hash(21)))).isTrue();
  }

  @Test
  void concurrent_fetches_of_one_record_share_a_query() {
    answer();
    Supplier<Future<Boolean>> fetch = () -> client.fetch(Domain.IDENTITY, hash(1));
    onContext(() -> Future.all(fetch.get(), fetch.get(), fetch.get()));
    assertThat(asked).filteredOn(message -> message.body() instanceof MeshQuery).hasSize(1);
  }

  @Test
  void a_node_in_sync_fetches_nothing() {
    state = known(false, "one");
    answer();
    assertThat(onContext(() -> client.fetch(Domain.IDENTITY, hash(1)))).isFalse();
    assertThat(asked).noneMatch(message -> message.body() instanceof MeshQuery);
  }

  private MessageConsumer<Object> answer() {
    MessageConsumer<Object> consumer = vertx.eventBus().consumer(ADDRESSES.network(), this::answer);
    onContext(consumer::completion);
    onContext(() -> vertx.eventBus().consumer(ADDRESSES.mesh(), this::answer).completion());
    return consumer;
  }

  private void answer(Message<Object> message) {
    asked.add(message);
    if (silent) {
      return;
    }
    if (message.body() instanceof MeshQuery query) {
      message.reply(new Outcomes(List.of(Outcome.stored(query.keys().getFirst(), 1))));
    } else {
      message.reply(state);
    }
  }

  private static NetworkState known(boolean catchingUp, String address) {
    return new NetworkState(
        List.of(address),
        catchingUp,
        List.of(),
        List.of(),
        NetworkState.Gossip.NONE,
        NetworkState.Sync.NONE,
        NetworkState.Discovery.NONE,
        NetworkState.Files.NONE,
        NetworkState.Received.NONE);
  }

  private static Hash hash(int number) {
    byte[] bytes = new byte[Hash.LENGTH];
    bytes[0] = (byte) number;
    return Hash.of(bytes);
  }

  /// Asks on the client's context.
  private <T> T onContext(Supplier<Future<T>> question) {
    Promise<T> promise = Promise.promise();
    context.runOnContext(_ -> question.get().onComplete(promise));
    return await(promise.future());
  }
}
