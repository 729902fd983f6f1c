package dev.parley.node.cluster;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.SocketInterceptorConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.nio.MemberSocketInterceptor;
import dev.parley.node.CannotStart;
import dev.parley.node.FailureText;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.UUID;

/**
 * Creates a clustered Vert.x with Hazelcast. Both listen on one address only, and accept only
 * members that know the secret of the cluster.
 */
public final class Cluster {

  private Cluster() {}

  /** Joins the cluster or creates it. Blocks for a few seconds. */
  public static Future<Vertx> join(VertxOptions options, ClusterOptions cluster) {
    try {
      requireFreePort(cluster);
    } catch (IOException e) {
      return Future.failedFuture(
          new CannotStart(
              "cannot listen on %s:%d (cluster.host and cluster.port): %s"
                  .formatted(cluster.host(), cluster.port(), FailureText.of(e)),
              e));
    }
    HazelcastInstance member =
        HazelcastInstanceFactory.newHazelcastInstance(
            config(cluster), "parley-" + UUID.randomUUID(), new Context(cluster));
    return Vertx.builder()
        .with(new VertxOptions(options).setEventBusOptions(bus(cluster)))
        .withClusterManager(new Manager(member))
        .buildClustered()
        .onFailure(failure -> member.shutdown());
  }

  /** Hazelcast would report a port that is in use with a stack trace, and without the setting. */
  private static void requireFreePort(ClusterOptions cluster) throws IOException {
    new ServerSocket(cluster.port(), 1, InetAddress.getByName(cluster.host())).close();
  }

  private static Config config(ClusterOptions cluster) {
    // The configuration of Vert.x defines the maps that it needs.
    Config config = ConfigUtil.loadConfig();
    config.getMemberAttributeConfig().setAttribute("__vertx.nodeId", UUID.randomUUID().toString());
    // Turn off Hazelcast's telemetry.
    config.setProperty("hazelcast.phone.home.enabled", "false");
    config.setProperty("hazelcast.logging.type", "slf4j");
    // The node leaves the cluster itself, when it has stopped.
    config.setProperty("hazelcast.shutdownhook.enabled", "false");
    config.setProperty("hazelcast.socket.bind.any", "false");
    NetworkConfig network = config.getNetworkConfig();
    // Otherwise Hazelcast also dials the next two ports, on which any local user can listen.
    network.setPort(cluster.port()).setPortAutoIncrement(false).setPublicAddress(null);
    network.getInterfaces().setEnabled(true).clear().addInterface(cluster.host());
    JoinConfig join = network.getJoin();
    join.getAutoDetectionConfig().setEnabled(false);
    join.getMulticastConfig().setEnabled(false);
    join.getTcpIpConfig().setEnabled(true).setMembers(cluster.members());
    network.setSocketInterceptorConfig(
        new SocketInterceptorConfig().setEnabled(cluster.secret().isPresent()));
    return config;
  }

  private static EventBusOptions bus(ClusterOptions cluster) {
    EventBusOptions bus = new EventBusOptions().setHost(cluster.host()).setPort(cluster.busPort());
    cluster
        .secret()
        .ifPresent(
            secret -> {
              PemKeyCertOptions certificate = secret.certificate();
              bus.setSsl(true)
                  .setKeyCertOptions(certificate)
                  .setTrustOptions(ClusterSecret.trust(certificate))
                  .setClientAuth(ClientAuth.REQUIRED);
            });
    return bus;
  }

  /** Shuts Hazelcast down when Vert.x leaves the cluster. */
  private static final class Manager extends HazelcastClusterManager {

    private final HazelcastInstance member;

    Manager(HazelcastInstance member) {
      super(member);
      this.member = member;
    }

    @Override
    public void leave(Completable<Void> promise) {
      super.leave(
          (left, failure) ->
              new Thread(
                      () -> {
                        member.shutdown();
                        promise.complete(left, failure);
                      },
                      "parley-leave-cluster")
                  .start());
    }
  }

  /** Installs the handshake at an extension point of Hazelcast's commercial edition. */
  private static final class Context extends DefaultNodeContext {

    private final ClusterOptions cluster;

    Context(ClusterOptions cluster) {
      this.cluster = cluster;
    }

    @Override
    public NodeExtension createNodeExtension(Node node) {
      return new DefaultNodeExtension(node) {
        @Override
        public MemberSocketInterceptor getSocketInterceptor(EndpointQualifier endpoint) {
          return cluster.secret().map(MemberHandshake::new).orElse(null);
        }
      };
    }
  }
}
