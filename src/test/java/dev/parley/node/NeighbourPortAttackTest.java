package dev.parley.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.node.cluster.Cluster;
import dev.parley.node.cluster.ClusterOptions;
import dev.parley.node.cluster.ClusterSecret;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A local user listens on the port after the cluster's, to relay a member's proof. */
@Tag("slow")
class NeighbourPortAttackTest {

  private static final String LOOPBACK = "127.0.0.1";

  @Test
  void a_member_does_not_dial_the_next_port() throws IOException {
    int port = FreePort.next();
    for (int next = FreePort.next(); next != port + 1; next = FreePort.next()) {
      port = next;
    }
    try (ServerSocketChannel attacker = ServerSocketChannel.open()) {
      attacker.bind(new InetSocketAddress(LOOPBACK, port + 1)).configureBlocking(false);
      Optional<ClusterSecret> secret = Optional.of(ClusterSecret.of(new byte[32]));

      // It tries all addresses before it starts a cluster of its own.
      Vertx member =
          ParleyTest.await(
              Cluster.join(
                  new VertxOptions(),
                  new ClusterOptions(LOOPBACK, port, 0, List.of(LOOPBACK), secret)));
      ParleyTest.await(member.close());

      assertThat(attacker.accept()).isNull();
    }
  }
}
