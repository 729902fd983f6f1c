package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.request.Requests;
import dev.parley.node.peers.PoolLink;
import dev.parley.node.pool.Pool;
import dev.parley.node.pool.PoolOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A peer without the pool's secret, such as a member's node at home or the thief of a backup,
/// wants the push endpoints and device codes that the pool shares, or wants to change them.
@ExtendWith(VertxExtension.class)
class PoolAttackTest {

  private static final JsonObject ENDPOINTS = JsonObject.of("endpoint", "a secret");
  private static final Buffer FORGED =
      JsonObject.of("topic", "SUBSCRIPTIONS", "body", new JsonObject()).toBuffer();

  private record Node(Host host, PoolLink link, Queue<JsonObject> received) {}

  private final List<Host> hosts = new ArrayList<>();
  private final Queue<Buffer> proofs = new ConcurrentLinkedQueue<>();
  private final Queue<Buffer> leaked = new ConcurrentLinkedQueue<>();
  private Vertx vertx;
  private Node one;
  private Node other;

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
    one = node(PoolNodes.SECRET);
    other = node(PoolNodes.SECRET);
  }

  @AfterEach
  void stop() {
    hosts.forEach(host -> on(host.loop(), host::close));
  }

  @Test
  void a_node_with_another_secret_gets_nothing_and_tells_nothing() {
    Node stranger = node("the secret of somebody else's pool");
    connect(stranger.host(), one.host());

    tellThePool();

    assertThat(await(stranger.link().broadcast(Pool.Topic.SUBSCRIPTIONS, ENDPOINTS))).isEmpty();
    assertThat(stranger.received()).isEmpty();
    assertThat(one.received()).isEmpty();
  }

  @Test
  void a_proof_that_a_node_has_shown_opens_neither_that_node_nor_another() {
    Host attacker = host(this::echoProofs);
    connect(attacker, one.host());
    await().until(() -> !proofs.isEmpty());
    connect(attacker, other.host());

    for (Node victim : List.of(one, other)) {
      assertThat(ask(attacker, victim, PoolLink.PROOF_PROTOCOL, proofs.peek()).length()).isZero();
      assertThatThrownBy(() -> ask(attacker, victim, PoolLink.PROTOCOL, FORGED)).isNotNull();
      assertThat(victim.received()).isEmpty();
    }
    tellThePool();
    assertThat(leaked).isEmpty();
  }

  @Test
  void a_stolen_node_key_sends_nothing_while_the_real_node_is_in_the_pool() {
    tellThePool();
    await()
        .until(() -> !await(other.link().broadcast(Pool.Topic.SUBSCRIPTIONS, ENDPOINTS)).isEmpty());
    one.received().clear();
    Host thief = host(other.host().key(), this::echoProofs);
    connect(thief, one.host());

    assertThatThrownBy(() -> ask(thief, one, PoolLink.PROTOCOL, FORGED)).isNotNull();
    assertThat(one.received()).isEmpty();
  }

  @Test
  void a_stolen_node_key_gets_nothing_while_the_real_node_is_in_the_pool() {
    tellThePool();
    other.received().clear();
    connect(host(other.host().key(), this::echoProofs), one.host());
    await().until(() -> connectionsOf(one) == 2);

    await(one.link().broadcast(Pool.Topic.SUBSCRIPTIONS, ENDPOINTS));

    assertThat(leaked).isEmpty();
    assertThat(other.received()).containsExactly(ENDPOINTS);
  }

  @Test
  void the_keys_of_both_nodes_are_not_enough_to_relay_a_proof() {
    connect(host(one.host().key(), this::echoProofs), other.host());
    await().until(() -> !proofs.isEmpty());
    Host thief = host(other.host().key(), this::echoProofs);
    connect(thief, one.host());

    assertThat(ask(thief, one, PoolLink.PROOF_PROTOCOL, proofs.peek()).length()).isZero();
    assertThatThrownBy(() -> ask(thief, one, PoolLink.PROTOCOL, FORGED)).isNotNull();
    assertThat(one.received()).isEmpty();
  }

  @Test
  void a_node_with_two_connections_gets_each_request_once_and_on_the_newer_one() {
    tellThePool();
    Node restarted = node(other.host().key(), PoolNodes.SECRET);
    connect(restarted.host(), one.host());
    await()
        .until(() -> {
          assertThat(await(one.link().broadcast(Pool.Topic.SUBSCRIPTIONS, ENDPOINTS))).hasSize(1);
          return !restarted.received().isEmpty();
        });
  }

  @Test
  void a_node_with_the_proof_of_rc_3_stays_connected_but_outside_the_pool() {
    String protocol = "/parley/pool-proof/1.0.0";
    Host older = host(starting -> keep(starting, protocol, proofs));
    connect(older, one.host());
    tellThePool();
    byte[] proof =
        new PoolOptions(Duration.ZERO, PoolNodes.SECRET)
            .derive("proof " + older.peerId() + " " + one.host().peerId());

    assertThatThrownBy(() -> ask(older, one, protocol, Buffer.buffer(proof))).isNotNull();
    assertThatThrownBy(() -> ask(older, one, PoolLink.PROTOCOL, FORGED)).isNotNull();
    assertThat(proofs).isEmpty();
    assertThat(connectionsOf(one)).isEqualTo(2);
  }

  private static int connectionsOf(Node node) {
    return on(node.host().loop(), () -> Future.succeededFuture(node.host().connections().size()));
  }

  private void echoProofs(Host host) {
    keep(host, PoolLink.PROOF_PROTOCOL, proofs);
    keep(host, PoolLink.PROTOCOL, leaked);
  }

  private static void keep(Host host, String protocol, Queue<Buffer> requests) {
    Requests.serve(
        host,
        protocol,
        StreamLimits.DEFAULT,
        RequestOptions.DEFAULT,
        request -> {
          requests.add(request);
          return Future.succeededFuture(request);
        });
  }

  /// Returns when the honest node, which connects after the attacker, has got the endpoints.
  private void tellThePool() {
    connect(other.host(), one.host());
    await()
        .until(() -> !await(one.link().broadcast(Pool.Topic.SUBSCRIPTIONS, ENDPOINTS)).isEmpty());
    assertThat(other.received()).contains(ENDPOINTS);
  }

  private Node node(String secret) {
    return node(newKey(), secret);
  }

  private Node node(PrivateKey key, String secret) {
    AtomicReference<PoolLink> link = new AtomicReference<>();
    PoolOptions options = new PoolOptions(Duration.ZERO, secret);
    Host host = host(key, starting -> link.set(new PoolLink(vertx, starting, options)));
    Queue<JsonObject> received = new ConcurrentLinkedQueue<>();
    link.get()
        .serve(
            Pool.Topic.SUBSCRIPTIONS,
            request -> JsonObject.of("added", received.add(request)),
            () -> {});
    host.loop().execute(link.get()::start);
    return new Node(host, link.get(), received);
  }

  private Host host(Consumer<Host> prepare) {
    return host(newKey(), prepare);
  }

  private static PrivateKey newKey() {
    return PrivateKey.generate(KeyType.SECP256K1, new SecureRandom());
  }

  private Host host(PrivateKey key, Consumer<Host> prepare) {
    HostOptions options =
        HostOptions.of(key).withListen(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
    Host host = await(Libp2p.host(vertx, options, prepare));
    hosts.add(host);
    return host;
  }

  private static void connect(Host from, Host to) {
    Multiaddr address = on(to.loop(), () -> Future.succeededFuture(to.addresses().getFirst()));
    on(from.loop(), () -> from.connect(address.withPeer(to.peerId())));
  }

  private static Buffer ask(Host from, Node to, String protocol, Buffer request) {
    return on(
        from.loop(),
        () ->
            Requests.request(from, to.host().peerId(), protocol, request, RequestOptions.DEFAULT));
  }

  private static <T> T on(Loop loop, Supplier<Future<T>> step) {
    Promise<T> done = Promise.promise();
    loop.execute(() -> step.get().onComplete(done));
    return await(done.future());
  }
}
