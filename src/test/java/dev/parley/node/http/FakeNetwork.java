package dev.parley.node.http;

import static dev.parley.Wait.await;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.network.MeshQuery;
import dev.parley.node.bus.network.NetworkQuery;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.NetworkState.DomainState;
import dev.parley.node.bus.network.NetworkState.Peer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

/// A network whose state a test sets.
public final class FakeNetwork {

  public static final String COMMANDS = "p2p-mes/commands";

  final Queue<MeshQuery> asked = new ConcurrentLinkedQueue<>();
  public final AtomicInteger statesAsked = new AtomicInteger();

  private volatile NetworkState state = NetworkState.ALONE;
  private volatile Function<MeshQuery, Future<Outcomes>> mesh =
      _ -> Future.succeededFuture(new Outcomes(List.of()));

  static FakeNetwork on(Vertx vertx, Addresses addresses) {
    FakeNetwork network = new FakeNetwork();
    for (String address : List.of(addresses.network(), addresses.mesh())) {
      await(vertx.eventBus().consumer(address, network::answer).completion());
    }
    return network;
  }

  /// With null it does not answer.
  public FakeNetwork says(NetworkState newState) {
    state = newState;
    return this;
  }

  FakeNetwork answers(Function<MeshQuery, Future<Outcomes>> answer) {
    mesh = answer;
    return this;
  }

  private void answer(Message<Object> message) {
    if (message.body() instanceof NetworkQuery) {
      statesAsked.incrementAndGet();
      if (state != null) {
        message.reply(state);
      }
    } else if (message.body() instanceof MeshQuery query) {
      asked.add(query);
      mesh.apply(query).onSuccess(message::reply);
    }
  }

  public static NetworkState state(boolean catchingUp, Peer... peers) {
    return new NetworkState(
        List.of("/ip4/192.0.2.1/tcp/4001"),
        catchingUp,
        List.of(peers),
        List.of(),
        new NetworkState.Gossip(
            10, 25, 40, 90, 3, 2, 1, 6, 900, 4_800, new NetworkState.Signals(4, 8, 2, 1)),
        new NetworkState.Sync(30, 4, 118, 2, 5, 6, 7, 8, 51_200, 61, 92),
        new NetworkState.Discovery(
            4, 3, "server", false, List.of(), List.of(), List.of(), Map.of(), List.of()),
        new NetworkState.Files(2, 3_000_000, 700_000, 50_000, 1),
        new NetworkState.Received(96, 3));
  }

  public static Peer peer(String id, boolean outbound, List<String> mesh, DomainState... domains) {
    return new Peer(
        id,
        "/ip4/192.0.2.2/tcp/4001",
        1_000,
        outbound,
        "parley/\"0.1\"",
        12,
        -40L,
        -3.14159,
        mesh,
        mesh.isEmpty() ? 0 : 20_000,
        List.of(domains),
        domains.length == 0 ? "" : "equal");
  }

  /// All four domains equal at a time.
  public static DomainState[] equalAt(long ms) {
    return Stream.of("message", "member", "identity", "read")
        .map(domain -> new DomainState(domain, ms, 0, 0))
        .toArray(DomainState[]::new);
  }

  public static List<Peer> peers(int count, int from) {
    List<Peer> peers = new ArrayList<>();
    for (int i = from; i < from + count; i++) {
      peers.add(peer(id(i), i % 2 == 0, List.of(), equalAt(1_000)));
    }
    return peers;
  }

  /// A name of the right form for each number.
  public static String id(int number) {
    String letters = "123456789ABCDEFGHJKLMNPQRSTUVWXYZ";
    StringBuilder id = new StringBuilder("16Uiu2HAmLfizdwU2229Fs9mY9bwp4Wpyy4HTPEwStkH29RtB1");
    for (int rest = number, i = 0; i < 3; i++, rest /= letters.length()) {
      id.append(letters.charAt(rest % letters.length()));
    }
    return id.toString();
  }
}
