package dev.parley.libp2p.host;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Heap;
import dev.parley.OwnJvm;
import dev.parley.libp2p.ConnectionLimits;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// What connections cost that nobody uses, over real sockets and with real keys.
@OwnJvm("it measures the heap")
@Tag("slow")
@ExtendWith(VertxExtension.class)
class IdleConnectionsTest {

  private static final int CONNECTIONS = 200;

  /// Both ends together: sockets, ciphers, the muxer, and what was said in identify.
  private static final long MAX_BYTES_EACH = 48 << 10;

  @Test
  void two_hundred_idle_connections_cost_a_bounded_heap_each(Vertx vertx) throws Exception {
    Host server = start(vertx, "/ip4/127.0.0.1/tcp/0");
    List<Host> clients = new ArrayList<>();
    for (int i = 0; i < CONNECTIONS; i++) {
      clients.add(start(vertx));
    }
    Multiaddr address = server.addresses().getFirst();
    long before = Heap.used();

    for (Host client : clients) {
      onLoop(client, () -> client.connect(address));
    }
    await().until(() -> identified(server) == CONNECTIONS);
    await().until(() -> clients.stream().allMatch(host -> identified(host) == 1));

    long each = (Heap.used() - before) / CONNECTIONS;
    assertThat(each).isLessThan(MAX_BYTES_EACH);
  }

  /// The number of connections on which the peer has identified itself.
  private static long identified(Host host) {
    return onLoop(
        host,
        () ->
            Future.succeededFuture(
                host.connections().stream().filter(c -> c.info() != null).count()));
  }

  private static <T> T onLoop(Host host, Supplier<Future<T>> call) {
    Promise<T> result = Promise.promise();
    host.loop().execute(() -> call.get().onComplete(result));
    return await(result.future());
  }

  private static Host start(Vertx vertx, String... listen) throws Exception {
    Multiaddr[] addresses = new Multiaddr[listen.length];
    for (int i = 0; i < listen.length; i++) {
      addresses[i] = Multiaddr.parse(listen[i]);
    }
    PrivateKey key = PrivateKey.generate(KeyType.ED25519, new SecureRandom());
    HostOptions options =
        HostOptions.of(key, addresses)
            .withLimits(ConnectionLimits.DEFAULT.withPerAddress(2 * CONNECTIONS));
    return await(Libp2p.host(vertx, options));
  }
}
