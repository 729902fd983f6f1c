package dev.parley.client;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.SignedMessage;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A client of two nodes, of which the first one fails.
@ExtendWith(VertxExtension.class)
class FailoverTest {

  private static final URI ABSENT = URI.create("http://127.0.0.1:1");

  private static ClientTestNode one;
  private static ClientTestNode other;

  private final SigningKey alice = SigningKey.random();
  private final SigningKey bob = SigningKey.random();
  private final Recipient toBob = new Recipient.Peer(bob.address());

  private Vertx vertx;
  private LossyProxy proxy;

  @BeforeAll
  static void startNodes(@TempDir Path data) {
    one = ClientTestNode.start(data.resolve("one"));
    other = ClientTestNode.start(data.resolve("other"));
  }

  @AfterAll
  static void stopNodes() {
    one.close();
    other.close();
  }

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
    proxy = new LossyProxy(vertx, one.url());
  }

  private ParleyClientImpl client(SigningKey key, URI... nodes) {
    return ParleyClientImpl.create(vertx, ClientOptions.of(List.of(nodes), key));
  }

  private List<Hash> messages(ClientTestNode node) {
    Recipient toAlice = new Recipient.Peer(alice.address());
    return await(client(bob, node.url()).messages(toAlice, MessageFilter.latest(10)))
        .messages()
        .stream()
        .map(SignedMessage::key)
        .toList();
  }

  @Test
  void an_absent_node_is_skipped() {
    ParleyClientImpl client = client(alice, ABSENT, other.url());
    await(client.send(toBob, Draft.text("hi"), WriteConcern.ACCEPTED));
    assertThat(messages(other)).hasSize(1);
    assertThat(await(client.node()).peerId()).isEqualTo(other.peerId());
  }

  @Test
  void a_message_whose_answer_was_lost_has_the_same_id_at_the_next_node() {
    proxy.loseAnswers();
    Receipt receipt =
        await(
            client(alice, proxy.url(), other.url())
                .send(toBob, Draft.text("once"), WriteConcern.ACCEPTED));

    assertThat(messages(one)).containsExactly(receipt.key());
    assertThat(messages(other)).containsExactly(receipt.key());
  }

  @Test
  void a_group_whose_answer_was_lost_is_the_same_at_the_next_node() {
    proxy.loseAnswers();
    ParleyClientImpl client = client(alice, proxy.url(), other.url());
    Hash chat =
        await(client.groups().create(ChatKind.GROUP, "Tea", Map.of(bob.address(), Role.MEMBER)))
            .chat();

    assertThat(await(client(bob, one.url()).groups().ops(chat)))
        .extracting(op -> op.key())
        .containsExactlyElementsOf(
            await(client(bob, other.url()).groups().ops(chat)).stream()
                .map(op -> op.key())
                .toList());
  }

  @Test
  void if_no_node_confirms_a_message_the_program_learns_its_id() {
    proxy.loseAnswers();
    ParleyClientImpl client = client(alice, proxy.url());
    UnconfirmedException lost =
        (UnconfirmedException)
            await(
                client
                    .send(toBob, Draft.text("perhaps"), WriteConcern.ACCEPTED)
                    .<Throwable>map(_ -> null)
                    .otherwise(failure -> failure));

    assertThat(await(client.isStored(lost.id()))).isTrue();
  }

  @Test
  void a_refused_request_is_not_retried_at_another_node() {
    ParleyClientImpl client = client(alice, one.url(), other.url());
    assertThatThrownBy(() -> await(client.groups().members(Hash.of(new byte[32]), 10, null)))
        .hasCauseInstanceOf(ApiException.class);
    assertThat(await(client.node()).peerId()).isEqualTo(one.peerId());
  }

  @Test
  void a_silent_node_uses_only_its_share_of_the_timeout() {
    HttpServer silent =
        await(vertx.createHttpServer().requestHandler(_ -> {}).listen(0, "127.0.0.1"));
    URI url = URI.create("http://127.0.0.1:" + silent.actualPort());
    ClientOptions options =
        ClientOptions.of(List.of(url, other.url()), alice)
            .withTimeouts(Duration.ofSeconds(5), Duration.ofSeconds(2));
    assertThat(await(ParleyClientImpl.create(vertx, options).node()).peerId())
        .isEqualTo(other.peerId());
  }
}
