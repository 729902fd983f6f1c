package dev.parley.libp2p.host;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Heap;
import dev.parley.NeedsLinux;
import dev.parley.OwnJvm;
import dev.parley.TestSize;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.HostStats;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The attack: one machine connects thousands of times, over real sockets, and keeps what it gets.
/// The answer: it gets as many places as any machine, the rest is refused before anything is
/// computed, and others are served meanwhile.
@Tag("slow")
@OwnJvm("it measures the heap")
@ExtendWith(VertxExtension.class)
@NeedsLinux
class ConnectFloodAttackTest {

  private static final int CONNECTS = TestSize.of(4_000, 10_000);
  private static final int KEPT = 500;
  private static final int ADMITTED_PER_SECOND = 8;
  private static final long MAX_HEAP_GROWTH = 16 << 20;

  @Test
  void a_flood_from_one_machine_costs_little_and_others_are_served(Vertx vertx) throws Exception {
    Host victim = start(vertx);
    Host honest = start(vertx);
    Multiaddr address = victim.addresses().getFirst();
    long before = Heap.used();
    long start = System.nanoTime();
    ArrayDeque<Socket> open = new ArrayDeque<>();
    for (int i = 0; i < CONNECTS; i++) {
      open.add(connectFromElsewhere(address.port()));
      if (open.size() > KEPT) {
        open.poll().close();
      }
      if (i % 16 == 0) {
        // Lets the victim accept. Behind a full backlog, each connect would wait for a second.
        await(stats(victim));
      }
      if (i == CONNECTS / 2) {
        assertThat(connect(honest, address).remotePeer()).isEqualTo(victim.peerId());
      }
    }
    long growth = Heap.used() - before;
    HostStats stats = await(stats(victim));
    for (Socket socket : open) {
      socket.close();
    }

    assertThat(growth).isLessThan(MAX_HEAP_GROWTH);
    assertThat(stats.inbound()).isEqualTo(1);
    assertThat(stats.upgrading()).isLessThanOrEqualTo(32);
    // The token bucket is refilled during the flood, and the last sockets can be in the backlog.
    long refilled = ADMITTED_PER_SECOND * Duration.ofNanos(System.nanoTime() - start).toSeconds();
    await().until(() -> refusedBy(victim), refused -> refused > CONNECTS - 200 - refilled);
  }

  private static long refusedBy(Host host) throws Exception {
    return await(stats(host)).refused().values().stream().mapToLong(Long::longValue).sum();
  }

  /// The loopback network has many addresses, so the attacker has another than the honest host.
  private static Socket connectFromElsewhere(int port) throws IOException {
    Socket socket = new Socket();
    socket.setReuseAddress(true);
    socket.bind(new InetSocketAddress("127.0.0.2", 0));
    try {
      socket.connect(new InetSocketAddress("127.0.0.1", port), 10_000);
    } catch (SocketException refusedAtOnce) {
      socket.close();
    }
    return socket;
  }

  private static Host start(Vertx vertx) throws Exception {
    PrivateKey key = PrivateKey.generate(KeyType.ED25519, new SecureRandom());
    HostOptions options = HostOptions.of(key, Multiaddr.parse("/ip4/127.0.0.1/tcp/0"));
    return await(Libp2p.host(vertx, options));
  }

  private static Connection connect(Host from, Multiaddr to) throws Exception {
    CompletableFuture<Connection> result = new CompletableFuture<>();
    from.loop()
        .execute(
            () -> from.connect(to).onComplete(result::complete, result::completeExceptionally));
    return await(result);
  }

  private static CompletableFuture<HostStats> stats(Host host) {
    return CompletableFuture.supplyAsync(host::stats, host.loop());
  }
}
