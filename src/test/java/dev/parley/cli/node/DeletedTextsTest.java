package dev.parley.cli.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.cli.InProcessCli;
import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.content.SendConditions;
import dev.parley.crypto.SigningKey;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.GroupOpsPage;
import dev.parley.node.bus.Query;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Directive;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.BufferedReader;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Directives and conditions on real nodes of a private network, through the Java client.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class DeletedTextsTest {

  /// The nodes live two hours ago; the export goes by the real time.
  private final InstantSource clock =
      InstantSource.offset(InstantSource.system(), Duration.ofHours(-2));

  private TestNetwork network;
  private ParleyClientImpl ada;
  private Recipient ben;
  private Address bensAddress;

  @BeforeEach
  void start(Vertx vertx, @TempDir Path directory) {
    network = TestNetwork.found(vertx, directory, options -> options.withClock(clock));
    SigningKey key = network.addPerson(Role.MEMBER);
    ada =
        ParleyClientImpl.create(
            vertx, ClientOptions.of(TestNetwork.url(network.first()), key).withClock(clock));
    bensAddress = network.addPerson(Role.MEMBER).address();
    ben = new Recipient.Peer(bensAddress);
  }

  @AfterEach
  void stop() {
    await(ada.close());
    network.close();
  }

  @Test
  void a_deleted_or_disappeared_text_is_in_no_export_also_of_a_node_that_was_off() {
    network.addNode("second");
    send(Draft.text("stays"));
    Hash deleted = send(Draft.text("deleted"));
    send(Drafts.withDirective(Draft.text("disappears"), Directive.until(clock.millis() + 1_000)));
    network.converged();
    network.stop("second");

    send(Drafts.withDirective(Draft.control(13, Bytes.EMPTY), Directive.erases(List.of(deleted))));
    assertThat(export("second")).contains("deleted");
    network.start("second");
    network.converged();

    for (String node : List.of("first", "second")) {
      assertThat(export(node)).contains("stays", "erases").doesNotContain("deleted", "disappears");
    }
  }

  @Test
  void a_grant_is_refused_after_a_change_of_the_roster() {
    Draft grant =
        Drafts.withDirective(
            Draft.control(17, Bytes.of(new byte[] {1})), Directive.to(List.of(bensAddress)));
    SendConditions believed = new SendConditions(null, rosterCursor(), Map.of(), null);
    await(ada.send(ben, grant, WriteConcern.COMMITTED, believed));
    network.addPerson(Role.MEMBER);

    Throwable refusal = Wait.failure(ada.send(ben, grant, WriteConcern.COMMITTED, believed));

    assertThat(((ApiException) refusal).problem().getJsonArray("changed"))
        .containsExactly("roster");
    MessageFilter toBen = MessageFilter.latest(10).addressedTo(bensAddress);
    assertThat(await(ada.messages(ben, toBen)).messages()).map(Draft::of).containsExactly(grant);
  }

  private String rosterCursor() {
    Query.GroupOps query = new Query.GroupOps(network.root().address(), network.id(), 100, null);
    return network
        .<GroupOpsPage>ask(Addresses.of(network.first().peerId()).reader(), query)
        .cursor()
        .toHex();
  }

  private Hash send(Draft draft) {
    return await(ada.send(ben, draft, WriteConcern.COMMITTED)).key();
  }

  private String export(String node) {
    StringWriter out = new StringWriter();
    new InProcessCli()
        .run(
            new BufferedReader(Reader.nullReader()), out, "export", "--data=" + network.data(node));
    return out.toString();
  }
}
