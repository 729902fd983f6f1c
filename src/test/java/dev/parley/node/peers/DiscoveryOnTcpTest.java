package dev.parley.node.peers;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.BlockedLoops;
import dev.parley.node.bus.Warning.Code;
import dev.parley.node.config.NetworkOptions;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiscoveryOnTcpTest {

  private static final NetworkOptions LOCAL =
      NetworkOptions.DEFAULT.withListen(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));

  @TempDir private Path directory;

  private Vertx vertx;
  private BlockedLoops loops;

  @BeforeEach
  void open() {
    vertx = Vertx.vertx(BlockedLoops.options());
    loops = BlockedLoops.watch(vertx);
  }

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
    loops.requireNone();
  }

  private Host host() throws Exception {
    return host(LOCAL);
  }

  private Host host(NetworkOptions options) throws Exception {
    PrivateKey key = PrivateKey.generate(KeyType.SECP256K1, new SecureRandom());
    return await(Libp2p.host(vertx, options.host(key, "test")));
  }

  private static <T> T on(Host host, Supplier<T> action) throws Exception {
    CompletableFuture<T> done = new CompletableFuture<>();
    host.loop().execute(() -> done.complete(action.get()));
    return await(done);
  }

  private static IsolationWarning watch(Host host, List<Multiaddr> bootstrap) throws Exception {
    return on(
        host,
        () ->
            IsolationWarning.watch(
                host, BootstrapPeers.start(host, bootstrap, LOCAL.rules()), 1_200));
  }

  private static void awaitWarning(
      Host host, IsolationWarning isolation, Code code, String... words) {
    await()
        .untilAsserted(() ->
            assertThat(on(host, isolation::warnings))
                .anySatisfy(warning -> {
                  assertThat(warning.code()).isEqualTo(code);
                  assertThat(warning.detail()).contains(words);
                }));
  }

  @Test
  @Tag("slow")
  void when_a_bootstrap_peer_has_lost_its_key_both_sides_say_so() throws Exception {
    Host before = host();
    Multiaddr address = before.addresses().getFirst();
    String oldId = before.peerId().toString();
    await(before.close());
    Host after = host(LOCAL.withListen(List.of(address)));
    Host other = host();
    String newId = after.peerId().toString();

    IsolationWarning there = watch(after, List.of());
    IsolationWarning here = watch(other, List.of(address.withPeer(before.peerId())));

    awaitWarning(other, here, Code.WRONG_PEER, oldId, newId, "p2p.bootstrap");
    awaitWarning(other, here, Code.NO_PEERS, "p2p.bootstrap");
    awaitWarning(after, there, Code.NO_PEERS, newId, "node.key");
  }

  @Test
  @Tag("slow")
  void a_private_node_that_reaches_no_other_node_says_so() throws Exception {
    Host host = host();
    IsolationWarning isolation = watch(host, List.of());

    host.loop().execute(() -> isolation.watchRoster(() -> true));

    awaitWarning(host, isolation, Code.NO_PEERS, "no other node of the network");
  }

  @Test
  void reached_peers_are_saved_on_close() throws Exception {
    Host first = host();
    Host second = host();
    Multiaddr entry = first.addresses().getFirst().withPeer(first.peerId());
    Promise<Connection> connected = Promise.promise();
    Path data = directory.resolve("data");
    Discovery discovery =
        on(
            second,
            () -> {
              second.addListener(
                  new PeerListener() {
                    @Override
                    public void connected(Connection connection) {
                      connected.tryComplete(connection);
                    }
                  });
              return Discovery.start(
                  second, OptionsEditor.with(LOCAL, "bootstrap", List.of(entry)), data, vertx);
            });

    await(connected.future());
    await(on(second, discovery::close));
    assertThat(Files.readString(data.resolve("peers"))).contains(entry.toString());
  }
}
