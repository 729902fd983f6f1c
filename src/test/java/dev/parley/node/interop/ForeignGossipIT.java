package dev.parley.node.interop;

import static dev.parley.Wait.await;
import static dev.parley.node.interop.InteropNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.libp2p.interop.JsStack;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Records that go over the mesh between a node and foreigners.
@Tag("release")
class ForeignGossipIT {

  private final Users users = new Users();

  @TempDir private Path directory;

  private InteropNode node;

  @BeforeEach
  void start() {
    node = InteropNode.start(directory);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @EnumSource
  void a_message_of_a_js_peer_is_read_over_http(JsStack stack) {
    try (JsNode foreigner = JsNode.join(stack)) {
      foreigner.meet(node);
      String key = foreigner.write(users.ann, Domain.MESSAGES, users.message("from far away"), 0);
      foreigner.announce(Domain.MESSAGES, key);
      eventually(() -> assertThat(node.records(Domain.MESSAGES)).hasSize(1));

      ParleyClientImpl client = (ParleyClientImpl) node.client(users.bob);
      Message read =
          await(
                  client.recordPage(
                      new Recipient.Peer(users.ann.address()), MessageFilter.latest(10)))
              .records()
              .getFirst();
      assertThat(read.text()).isEqualTo("from far away");
      assertThat(read.key().toHex()).isEqualTo(key);
      assertThat(read.signed().origin().toString()).isEqualTo(foreigner.id());
      assertThat(node.records(Domain.MESSAGES)).isEqualTo(foreigner.records(Domain.MESSAGES, 1));
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_message_sent_over_http_reaches_a_js_peer(JsStack stack) {
    try (JsNode foreigner = JsNode.join(stack)) {
      foreigner.meet(node);
      await(
          node.client(users.ann)
              .send(
                  new Recipient.Peer(users.bob.address()),
                  Draft.text("hello"),
                  WriteConcern.COMMITTED));

      assertThat(foreigner.records(Domain.MESSAGES, 1)).isEqualTo(node.records(Domain.MESSAGES));
    }
  }

  @ParameterizedTest
  @EnumSource
  void records_of_every_kind_are_relayed_between_js_peers(JsStack stack) {
    try (JsNode here = JsNode.join(stack);
        JsNode there = JsNode.join(stack)) {
      here.meet(node);
      there.meet(node);
      for (Domain domain : Users.DOMAINS) {
        here.announce(domain, here.write(users.ann, domain, users.fields(domain), 0));

        assertThat(there.records(domain, 1)).isEqualTo(here.records(domain, 1));
        eventually(() -> assertThat(node.records(domain)).isEqualTo(here.records(domain, 1)));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void the_node_answers_a_mesh_query_of_a_js_peer(JsStack stack) {
    String key;
    try (JsNode writer = JsNode.join(stack)) {
      writer.meet(node);
      key = writer.write(users.ann, Domain.MESSAGES, users.message("asked for"), 0);
      writer.announce(Domain.MESSAGES, key);
      eventually(() -> assertThat(node.records(Domain.MESSAGES)).hasSize(1));
    }
    try (JsNode asker = JsNode.join(stack)) {
      asker.meet(node);
      asker.query(Domain.MESSAGES, List.of(key));

      assertThat(asker.records(Domain.MESSAGES, 1)).isEqualTo(node.records(Domain.MESSAGES));
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_js_peer_answers_a_mesh_query_of_the_node(JsStack stack) {
    try (JsNode foreigner = JsNode.join(stack)) {
      String key = foreigner.write(users.ann, Domain.MESSAGES, users.message("asked for"), 0);
      foreigner.meet(node);
      eventually(() -> assertThat(node.askMesh(Domain.MESSAGES, key)).isEqualTo(1));

      assertThat(node.records(Domain.MESSAGES)).isEqualTo(foreigner.records(Domain.MESSAGES, 1));
    }
  }
}
