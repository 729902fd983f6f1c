package dev.parley.node.cluster;

import static dev.parley.Wait.await;

import dev.parley.FreePort;
import dev.parley.Wait;
import dev.parley.base.HostPort;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.manager.EmbeddedCacheManager;
import org.infinispan.remoting.transport.Transport;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;
import org.jgroups.stack.ProtocolStack;

/// A clustered Vert.x on loopback.
public record TestMember(Vertx vertx, int port, int busPort) implements AutoCloseable {

  public static final String LOOPBACK = "127.0.0.1";
  public static final ClusterSecret SECRET = ClusterSecret.of(new byte[32]);

  /// On a busy machine, two parts of a cluster need several attempts to merge.
  public static final Duration PATIENCE = Wait.LONG;

  /// A member that looks for the others at these ports.
  public static TestMember join(ClusterSecret secret, int... others) {
    return join(secret, Arrays.stream(others).mapToObj(at -> new HostPort(LOOPBACK, at)).toList());
  }

  public static TestMember join(ClusterSecret secret, List<HostPort> others) {
    int port = FreePort.next();
    int busPort = FreePort.next();
    ClusterOptions options = new ClusterOptions(LOOPBACK, port, busPort, others, secret);
    return new TestMember(
        await(Cluster.join(new VertxOptions(), options), PATIENCE), port, busPort);
  }

  /// The names of all members, which begin with their host and port.
  public List<String> members() {
    return table().getNodes();
  }

  public void awaitMembers(int count) {
    await().atMost(PATIENCE).until(() -> members().size() == count);
  }

  RejoiningClusterManager table() {
    return (RejoiningClusterManager) ((VertxInternal) vertx).clusterManager();
  }

  ProtocolStack protocols() {
    EmbeddedCacheManager caches = (EmbeddedCacheManager) table().getCacheContainer();
    Transport transport = GlobalComponentRegistry.componentOf(caches, Transport.class);
    return ((JGroupsTransport) transport).getChannel().getProtocolStack();
  }

  /// Answers at an address of the event bus, and returns the growing list of what arrives.
  public List<String> listen(String address) {
    List<String> heard = new CopyOnWriteArrayList<>();
    await(
        vertx
            .eventBus()
            .<String>consumer(
                address,
                message -> {
                  heard.add(message.body());
                  message.reply("heard");
                })
            .completion());
    return heard;
  }

  /// Waits until somebody answers at an address of the event bus.
  public void awaitAnswer(String address) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> await(vertx.eventBus().request(address, "hello")) != null);
  }

  @Override
  public void close() {
    await(vertx.close(), PATIENCE);
  }
}
