package dev.parley.node.peers;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.Parley;
import dev.parley.node.RecordSigner;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.config.NodeRole;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.deployment.DeploymentContext;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The verticles that exchange records with peers, started and stopped one by one.
@ExtendWith(VertxExtension.class)
class P2pVerticleTest {

  private static final String GOSSIP = "java:dev.parley.node.gossip.GossipVerticle";
  private static final String SYNC = "java:dev.parley.node.sync.SyncVerticle";
  private static final long MINUTE = 60_000;

  @TempDir private Path directory;

  private Vertx vertx;
  private TestNetwork network;
  private Parley writer;
  private Parley reader;

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
    network = TestNetwork.empty(vertx, directory);
    writer = node("writer");
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private Parley node(String name) {
    return network.addNode(
        name, options -> options.withRoles(Set.of(NodeRole.STORE, NodeRole.P2P)));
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
    RecordSigner alice = new RecordSigner(1, writer.peerId());
    Message message =
        alice.message(
            new RecordSigner(2, writer.peerId()).address(), "hi", System.currentTimeMillis() - age);
    Message written = source == Source.LOCAL ? message : RecordSigner.stamped(message);
    Submission submission = new Submission(List.of(written), source, false);
    await(vertx.eventBus().<Outcomes>request(Addresses.of(writer.peerId()).writer(), submission));
    return message;
  }

  @Test
  void sync_brings_records_while_the_gossip_verticle_is_stopped() {
    undeploy(GOSSIP);
    reader = node("reader");
    write(Source.REPLICA, MINUTE);
    network.converged();
    assertThat(readerHasAny()).isTrue();
  }

  @Test
  void gossip_brings_records_while_the_sync_verticles_are_stopped() {
    undeploy(SYNC);
    reader = node("reader");
    undeploy(SYNC);
    await().until(() -> write(Source.LOCAL, 0) != null && readerHasAny());
  }

  private boolean readerHasAny() {
    SyncQuery.Digests all = new SyncQuery.Digests(Domain.MESSAGES, List.of(Range.ALL));
    Future<io.vertx.core.eventbus.Message<SyncResponse.Digests>> root =
        vertx.eventBus().request(Addresses.of(reader.peerId()).reader(), all);
    return await(root).body().digests().getFirst().count() > 0;
  }

  @Test
  void a_node_that_closes_stops_its_verticles() {
    assertThat(deployed(GOSSIP)).hasSize(1);
    assertThat(deployed(SYNC)).hasSize(1);
    await(writer.close());
    assertThat(vertx.deploymentIDs()).isEmpty();
  }
}
