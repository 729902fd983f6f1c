package dev.parley.node.cluster;

import dev.parley.base.netty.PortUnavailableException;
import dev.parley.node.CannotStartException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.infinispan.configuration.cache.CacheMode;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.configuration.global.ShutdownHookBehavior;
import org.infinispan.configuration.parsing.ConfigurationBuilderHolder;
import org.infinispan.manager.DefaultCacheManager;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;
import org.jgroups.JChannel;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;

/// Creates a clustered Vert.x. JGroups knows who is a member, Infinispan replicates who listens to
/// which address of the event bus, and Vert.x carries the messages. That takes two ports, and both
/// speak only mutual TLS.
public final class Cluster {

  private static final long HEARTBEAT_MS = 1_000;

  /// The failure detector's timeout. An excluded member rejoins when it responds again.
  private static final long SILENCE_MS = 10_000;

  /// How long a new member looks for the others, before it starts a cluster of its own.
  private static final long SEARCH_MS = 3_000;

  private static final long RETRANSMIT_MS = 200;

  private Cluster() {}

  /// Joins the cluster or creates it. Blocks for a few seconds.
  public static Future<Vertx> join(VertxOptions options, ClusterOptions cluster) {
    DefaultCacheManager caches;
    try {
      requireFree(cluster.host(), cluster.port(), "cluster.port");
      requireFree(cluster.host(), cluster.busPort(), "cluster.bus_port");
      caches = new DefaultCacheManager(configuration(channel(cluster)), true);
    } catch (Exception e) {
      return Future.failedFuture(e);
    }
    return Vertx.builder()
        .with(new VertxOptions(options).setEventBusOptions(bus(cluster)))
        .withClusterManager(new RejoiningClusterManager(caches))
        .buildClustered()
        .onFailure(_ -> caches.stop());
  }

  /// Checks the port in advance, because the libraries' bind error would not name the setting.
  private static void requireFree(String host, int port, String setting) {
    try {
      new ServerSocket(port, 1, InetAddress.getByName(host)).close();
    } catch (IOException e) {
      throw new CannotStartException(
          CannotStartException.Reason.PORT_UNAVAILABLE,
          String.format(
              Locale.ROOT,
              "cannot listen on %s:%d (cluster.host and %s): %s",
              host,
              port,
              setting,
              PortUnavailableException.diagnose(host, port, e).getMessage()),
          e);
    }
  }

  /// JGroups' usual stack for TCP, without multicast and without FD_SOCK, which has no TLS.
  private static JChannel channel(ClusterOptions cluster) throws Exception {
    return new JChannel(
            new TlsTransport(cluster.address(), cluster.secret().membersCertificate().context()),
            new MemberDiscovery(cluster.members()),
            new MERGE3().setMinInterval(1_000).setMaxInterval(3_000),
            new FD_ALL3().setInterval(HEARTBEAT_MS).setTimeout(SILENCE_MS),
            new VERIFY_SUSPECT2(),
            new NAKACK2().useMcastXmit(false).setXmitInterval(RETRANSMIT_MS),
            new UNICAST3().setXmitInterval(RETRANSMIT_MS).setConnCloseTimeout(5_000),
            new STABLE(),
            new GMS().setJoinTimeout(SEARCH_MS).printLocalAddress(false),
            new FRAG4())
        // Vert.x tells members apart by this name, so a restarted process needs a new one.
        .name(
            String.format(
                Locale.ROOT, "%s:%d/%.8s", cluster.host(), cluster.port(), UUID.randomUUID()));
  }

  private static ConfigurationBuilderHolder configuration(JChannel channel) {
    ConfigurationBuilderHolder holder = new ConfigurationBuilderHolder();
    GlobalConfigurationBuilder global = holder.getGlobalConfigurationBuilder();
    global.transport().clusterName("parley").transport(new JGroupsTransport(channel));
    global.metrics().gauges(false).histograms(false);
    // Disable Infinispan's shutdown hook: the node leaves the cluster after it has stopped.
    global.shutdown().hookBehavior(ShutdownHookBehavior.DONT_REGISTER);
    for (String cache : RejoiningClusterManager.CACHES) {
      holder.newConfigurationBuilder(cache).clustering().cacheMode(CacheMode.REPL_SYNC);
    }
    // Configure the cache behind Vert.x shared maps, which an embedding application may use.
    holder
        .newConfigurationBuilder("__vertx.distributed.cache.configuration")
        .template(true)
        .clustering()
        .cacheMode(CacheMode.DIST_SYNC);
    return holder;
  }

  private static EventBusOptions bus(ClusterOptions cluster) {
    DerivedCertificate certificate = cluster.secret().busCertificate();
    EventBusOptions bus =
        new EventBusOptions()
            .setHost(cluster.address().getAddress().getHostAddress())
            .setPort(cluster.busPort())
            .setSsl(true)
            .setKeyCertOptions(certificate.identity())
            .setTrustOptions(certificate.trust())
            // The event bus would trust every server by default.
            .setTrustAll(false)
            .setClientAuth(ClientAuth.REQUIRED);
    bus.setEnabledSecureTransportProtocols(Set.of(TlsServer.PROTOCOL));
    return bus;
  }
}
