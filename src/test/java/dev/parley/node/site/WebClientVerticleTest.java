package dev.parley.node.site;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.parley.KeepAliveProbe;
import dev.parley.node.http.FakeFeed;
import dev.parley.node.http.FaultyStore;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.RawConnection;
import dev.parley.node.http.TestStream;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RandomRecords;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The page of this jar before a node elsewhere.
class WebClientVerticleTest {

  @TempDir private Path directory;
  private HttpTestNode node;

  @AfterEach
  void stop() {
    if (node != null) {
      node.close();
    }
  }

  private WebClientVerticle before(String url) {
    WebClientVerticle client = new WebClientVerticle(URI.create(url), 0);
    await(node.vertx().deployVerticle(client));
    return client;
  }

  private static Reply call(
      WebClientVerticle client, String method, String path, String body, Map<String, String> more) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(client.page().resolve(path))
            .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    more.forEach(request::header);
    return HttpTestUser.exchange(request.build());
  }

  @Test
  void what_a_user_signs_for_the_node_reaches_it_and_the_answer_comes_back() {
    node = HttpTestNode.withStore(directory);
    WebClientVerticle client = before(node.url(""));
    HttpTestUser alice = new HttpTestUser(node);
    HttpTestUser bob = new HttpTestUser(node);
    String text = "é".repeat(30_000);
    Message message = Message.dialog(bob.address(), 0, text, Bytes.EMPTY, alice.unsigned(alice.ts));
    Map<String, String> headers = alice.headers(message);
    headers.put("Content-Type", "application/json");

    String path = "/dialogs/" + bob.address() + "/messages";
    String body = new JsonObject().put("text", text).encode();
    assertThat(call(client, "POST", path, body, headers).status()).isEqualTo(202);

    String reading = "/dialogs/" + alice.address() + "/messages?limit=5";
    await()
        .untilAsserted(() -> {
          Map<String, String> signed = bob.requestHeaders("GET", reading, "", ++bob.ts);
          Reply read = call(client, "GET", reading, null, signed);
          assertThat(read.json().getJsonArray("messages").getJsonObject(0).getString("text"))
              .isEqualTo(text);
        });
    Reply wrong = call(client, "GET", "/conversations", null, Map.of());
    assertThat(wrong.status()).isEqualTo(401);
    assertThat(wrong.code()).isEqualTo("missing_header");
  }

  @Test
  void the_page_is_marked_as_self_hosted() {
    assumeFalse(ClientFiles.paths().isEmpty());
    node = HttpTestNode.withStore(directory);

    assertThat(call(before(node.url("")), "GET", "/", null, Map.of()).body())
        .contains("<html data-self-hosted ");
  }

  @Test
  void events_are_forwarded_at_once_and_a_disconnect_frees_the_slot_at_the_node() {
    node = HttpTestNode.with(new FaultyStore(), HttpTestNode.options());
    FakeFeed feed = node.feed();
    int port = before(node.url("")).page().getPort();
    HttpTestUser alice = new HttpTestUser(node);
    Message message = new RandomRecords(1).message();

    try (TestStream stream =
        TestStream.open(port, TestStream.request(alice, "/events", Map.of()))) {
      assertThat(stream.next().kind()).isEqualTo("ready");
      feed.add(message);
      assertThat(stream.next().data().getString("msg_id")).isEqualTo(message.key().toString());
      assertThat(node.meters.get("parley.http.streams").gauge().value()).isOne();
    }
    await().until(() -> node.meters.get("parley.http.streams").gauge().value() == 0);
  }

  @Test
  void without_the_node_the_page_is_served_and_api_calls_get_a_proxy_error() {
    node = HttpTestNode.with(new FaultyStore(), HttpTestNode.options());
    WebClientVerticle client = before("http://127.0.0.1:1");

    assertThat(call(client, "GET", "/", null, Map.of()).status()).isEqualTo(200);
    Reply reply = call(client, "GET", "/node", null, Map.of());
    assertThat(reply.status()).isEqualTo(502);
    assertThat(reply.body()).isEqualTo("the node does not respond\n");
  }

  @Test
  @Tag("slow")
  void an_idle_connection_is_closed_before_the_node_would_close_it() throws IOException {
    node = HttpTestNode.with(new FaultyStore(), HttpTestNode.options());
    try (KeepAliveProbe remote = new KeepAliveProbe();
        RawConnection page = new RawConnection(before(remote.url().toString()).page().getPort())) {
      page.write("GET /node HTTP/1.1\r\nHost: localhost\r\n\r\n");

      remote.assertClientClosesFirst();
    }
  }

  @Test
  void only_pages_and_programs_of_this_machine_are_served() {
    node = HttpTestNode.with(new FaultyStore(), HttpTestNode.options());
    WebClientVerticle client = before(node.url(""));

    Map<String, String> foreign = Map.of("Origin", "https://evil.example");
    assertThat(call(client, "GET", "/node", null, foreign).code()).isEqualTo("foreign_page");
    try (RawConnection connection = new RawConnection(client.page().getPort())) {
      assertThat(connection.write("GET / HTTP/1.1\r\nHost: evil.example\r\n\r\n").readAnswer())
          .startsWith("HTTP/1.1 403");
    }
    assertThat(call(client, "GET", "/metrics", null, Map.of()).status()).isEqualTo(404);
  }
}
