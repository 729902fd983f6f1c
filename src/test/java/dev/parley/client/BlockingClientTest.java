package dev.parley.client;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.content.Draft;
import dev.parley.crypto.SelfSigned;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.SignedMessage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PfxOptions;
import io.vertx.junit5.VertxExtension;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The client without an event loop: every future that it returns is complete.
@ExtendWith(VertxExtension.class)
@Tag("slow")
class BlockingClientTest {

  @TempDir private Path data;

  private static ParleyClientImpl client(URI node) {
    return ParleyClientImpl.blocking(ClientOptions.of(node, SigningKey.random()));
  }

  @Test
  void sends_reads_and_reports_refusals_like_the_asynchronous_client() {
    try (ClientTestNode node = ClientTestNode.start(data)) {
      ParleyClientImpl alice = client(node.url());
      ParleyClientImpl bob = client(node.url());
      Recipient toBob = new Recipient.Peer(bob.address());
      Recipient toAlice = new Recipient.Peer(alice.address());

      alice.send(toBob, Draft.text("hi, Bob 👋"), WriteConcern.COMMITTED).result();
      assertThat(bob.messages(toAlice, MessageFilter.latest(10)).result().messages())
          .extracting(SignedMessage::text)
          .containsExactly("hi, Bob 👋");

      Receipt group = alice.groups().create(ChatKind.GROUP, "Café").result();
      assertThat(bob.groups().members(group.chat(), 10, null).cause())
          .isInstanceOf(ApiException.class);
      assertThat(alice.groups().leave(group.chat()).succeeded()).isTrue();
      assertThat(alice.identity(bob.address()).result()).isEmpty();

      ClientOptions late =
          ClientOptions.of(node.url(), SigningKey.random()).withClock(() -> Instant.EPOCH);
      assertThat(
              ParleyClientImpl.blocking(late).send(toBob, Draft.text("hi"), WriteConcern.ACCEPTED))
          .extracting(Future::cause)
          .isInstanceOfSatisfying(
              ApiException.class,
              refused -> assertThat(refused.code()).isEqualTo("stale_timestamp"));
    }
  }

  @Test
  void an_untrusted_certificate_is_named_as_the_reason(Vertx vertx) throws Exception {
    String store = SelfSigned.in(data).toString();
    HttpServerOptions tls =
        new HttpServerOptions()
            .setSsl(true)
            .setKeyCertOptions(new PfxOptions().setPath(store).setPassword(SelfSigned.PASSWORD));
    int port =
        await(
                vertx
                    .createHttpServer(tls)
                    .requestHandler(request -> request.response().end("{}"))
                    .listen(0, "127.0.0.1"))
            .actualPort();
    ClientOptions options =
        ClientOptions.of(URI.create("https://127.0.0.1:" + port), SigningKey.random());

    for (ParleyClientImpl client :
        List.of(ParleyClientImpl.blocking(options), ParleyClientImpl.create(vertx, options))) {
      assertThat(failure(client.node()))
          .isInstanceOf(UnreachableException.class)
          .hasMessageContaining("not from an authority that this machine trusts");
    }
  }

  @Test
  void a_node_that_does_not_answer_is_unreachable() throws Exception {
    try (ServerSocket silent = new ServerSocket(0)) {
      URI url = URI.create("http://127.0.0.1:" + silent.getLocalPort());
      Duration soon = Duration.ofMillis(50);
      ClientOptions options =
          ClientOptions.of(url, SigningKey.random()).withTimeouts(Duration.ofSeconds(5), soon);
      assertThat(ParleyClientImpl.blocking(options).node().cause())
          .isInstanceOf(UnreachableException.class)
          .hasMessageEndingWith("the request timed out");
    }
  }
}
