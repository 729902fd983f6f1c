package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.bus.Outcomes;
import dev.parley.bus.Submission;
import dev.parley.bus.Submission.Source;
import dev.parley.bus.SyncAnswer;
import dev.parley.bus.SyncQuery;
import dev.parley.libp2p.Multiaddr;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.deployment.DeploymentContext;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The verticles that exchange records with peers, started and stopped one by one. */
@Tag("slow")
@ExtendWith(VertxExtension.class)
class P2pVerticleTest {

  private static final String GOSSIP = "java:dev.parley.gossip.GossipVerticle";
  private static final String SYNC = "java:dev.parley.sync.SyncVerticle";
  private static final long MINUTE = 60_000;

  @TempDir private Path directory;

  private Vertx vertx;
  private Parley writer;
  private Parley reader;

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
    writer = node("writer", List.of());
  }

  private Parley node(String name, List<Multiaddr> bootstrap) {
    NetworkOptions network =
        NetworkOptions.DEFAULT
            .withListen(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")))
            .withMdns(false)
            .withBootstrap(bootstrap);
    return await(
        Parley.create(
            vertx,
            ParleyOptions.at(directory.resolve(name))
                .withRoles(Set.of(NodeRole.STORE, NodeRole.P2P))
                .withNetwork(network.withSyncInterval(Duration.ofMillis(100)))));
  }

  private void startReader() {
    reader = node("reader", List.of(Multiaddr.parse(writer.peerAddresses().get(0))));
  }

  private Stream<DeploymentContext> deployed(String verticle) {
    return ((VertxInternal) vertx)
        .deploymentManager().deployments().stream()
            .filter(one -> one.deployment().identifier().equals(verticle));
  }

  private void undeploy(String verticle) {
    await(vertx.undeploy(deployed(verticle).findFirst().orElseThrow().id()));
  }

  private Message write(Source source, long age) {
    Author alice = new Author(1, writer.peerId());
    Message message =
        alice.message(
            new Author(2, writer.peerId()).address(), "hi", System.currentTimeMillis() - age);
    Message written = source == Source.LOCAL ? message : Author.stamped(message);
    Submission submission = new Submission(List.of(written), source, false);
    await(vertx.eventBus().<Outcomes>request(writer.addresses().writer(), submission));
    return message;
  }

  private void untilReaderHas(Message message) {
    SyncQuery<?> query = new SyncQuery.ByKey(Domain.MESSAGES, List.of(message.key()), 1_000);
    await()
        .until(
            () -> {
              Future<io.vertx.core.eventbus.Message<SyncAnswer.Records>> found =
                  vertx.eventBus().request(reader.addresses().reader(), query);
              return !await(found).body().records().isEmpty();
            });
  }

  @Test
  void sync_brings_records_while_the_gossip_verticle_is_stopped() {
    undeploy(GOSSIP);
    startReader();
    untilReaderHas(write(Source.REPLICA, MINUTE));
  }

  @Test
  void gossip_brings_records_while_the_sync_verticles_are_stopped() {
    undeploy(SYNC);
    startReader();
    undeploy(SYNC);
    await().until(() -> write(Source.LOCAL, 0) != null && readerHasAny());
  }

  private boolean readerHasAny() {
    Future<io.vertx.core.eventbus.Message<SyncAnswer.Roots>> roots =
        vertx.eventBus().request(reader.addresses().reader(), new SyncQuery.Roots());
    return await(roots).body().counts().get(Domain.MESSAGES.ordinal()) > 0;
  }

  @Test
  void a_node_that_closes_stops_its_verticles() {
    assertThat(deployed(GOSSIP)).hasSize(1);
    assertThat(deployed(SYNC)).hasSize(1);
    await(writer.close());
    assertThat(vertx.deploymentIDs()).isEmpty();
  }
}
