package dev.parley.node.http;

import static dev.parley.Wait.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Message;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// HTTP as different clients use it.
class HttpProtocolTest {

  private static final String BROWSER = "gzip, deflate, br, zstd";

  @AutoClose private static HttpTestNode node;

  @BeforeAll
  static void start(@TempDir Path directory) {
    node = HttpTestNode.withStore(directory);
  }

  @Test
  void head_is_get_without_a_body() {
    try (RawConnection connection = new RawConnection(node.port())) {
      String head = "HEAD /node HTTP/1.1\r\nhost: localhost\r\n\r\n";
      String get = "GET /node HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n";
      String answers = connection.write(head + get).readAll();

      assertThat(answers.split("HTTP/1.1 200")).hasSize(3);
      assertThat(answers.split("peer_id")).hasSize(2);
    }
  }

  @Test
  void a_signed_head_is_signed_as_head() {
    HttpTestUser alice = new HttpTestUser(node);
    String path = "/conversations";

    Map<String, String> headers = alice.requestHeaders("HEAD", path, "", alice.ts);
    Reply reply = alice.call("HEAD", path, null, headers);
    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.body()).isEmpty();
  }

  @Test
  void pipelined_requests_are_answered_in_order() {
    HttpTestUser alice = new HttpTestUser(node);
    HttpTestUser bob = new HttpTestUser(node);
    String send = rawSend(alice, bob, "first", "");
    String read = "GET /node HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n";

    try (RawConnection connection = new RawConnection(node.port())) {
      String answers = connection.write(send + send + read).readAll();
      assertThat(answers.indexOf("202")).isBetween(0, answers.indexOf("known"));
      assertThat(answers.indexOf("known")).isBetween(0, answers.indexOf("peer_id"));
    }
  }

  @Test
  void a_body_may_come_in_chunks_and_pieces() {
    HttpTestUser alice = new HttpTestUser(node);
    HttpTestUser bob = new HttpTestUser(node);
    String[] headAndBody = rawSend(alice, bob, "in pieces", "").split("\r\n\r\n");
    String head = headAndBody[0].replaceFirst("content-length: \\d+", "transfer-encoding: chunked");

    try (RawConnection connection = new RawConnection(node.port())) {
      connection.write(head + "\r\n\r\n");
      for (char c : headAndBody[1].toCharArray()) {
        connection.write("1\r\n" + c + "\r\n");
      }
      assertThat(connection.write("0\r\n\r\n").readAnswer()).startsWith("HTTP/1.1 202");
    }
  }

  @Test
  void expect_100_continue_is_answered() {
    String[] headAndBody =
        rawSend(new HttpTestUser(node), new HttpTestUser(node), "hi", "expect: 100-continue\r\n")
            .split("\r\n\r\n");

    try (RawConnection connection = new RawConnection(node.port())) {
      connection.write(headAndBody[0] + "\r\n\r\n");
      assertThat(connection.readAnswer()).startsWith("HTTP/1.1 100");
      assertThat(connection.write(headAndBody[1]).readAnswer()).startsWith("HTTP/1.1 202");
    }
  }

  @Test
  void a_client_that_disconnects_mid_request_leaks_nothing() {
    HttpTestUser alice = new HttpTestUser(node);
    HttpTestUser bob = new HttpTestUser(node);
    String request = rawSend(alice, bob, "never", "");
    for (int length : new int[] {10, 100, request.length() - 5, request.length() - 1}) {
      try (RawConnection connection = new RawConnection(node.port())) {
        connection.write(request.substring(0, length));
      }
    }

    Reply page = bob.get("/dialogs/" + alice.address() + "/messages");
    assertThat(page.json().getJsonArray("messages")).isEmpty();
  }

  @Test
  void a_refusal_keeps_the_connection_open() {
    HttpTestUser alice = new HttpTestUser(node);
    String refused = rawSend(alice, new HttpTestUser(node), "hi", "").replace("X-Ts", "X-Tz");
    String node1 = "GET /node HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n";

    try (RawConnection connection = new RawConnection(node.port())) {
      assertThat(connection.write(refused + node1).readAll())
          .startsWith("HTTP/1.1 401")
          .contains("peer_id");
    }
  }

  @Test
  void invalid_http_is_refused_and_the_connection_is_closed() {
    for (String nonsense :
        List.of("hello\r\n\r\n", "GET\r\n\r\n", "GET / HTTP/9.9\r\n\r\n", "\u0000\u0001\r\n\r\n")) {
      try (RawConnection connection = new RawConnection(node.port())) {
        assertThat(connection.write(nonsense).readAll()).doesNotContain("HTTP/1.1 200");
      }
    }
    assertThat(new HttpTestUser(node).call("GET", "/node", null, Map.of()).status()).isEqualTo(200);
  }

  @Test
  void conflicting_lengths_are_refused() {
    try (RawConnection connection = new RawConnection(node.port())) {
      String smuggled =
          "POST /identity HTTP/1.1\r\nhost: localhost\r\ncontent-length: 3\r\ncontent-length: 9\r\n\r\n{}";
      assertThat(connection.write(smuggled).readAll()).startsWith("HTTP/1.1 400");
    }
  }

  @Test
  void http_1_1_needs_exactly_one_host() {
    for (String hosts : List.of("", "host: a\r\nhost: b\r\n")) {
      try (RawConnection connection = new RawConnection(node.port())) {
        assertThat(connection.write("GET /node HTTP/1.1\r\n" + hosts + "\r\n").readAll())
            .startsWith("HTTP/1.1 400");
      }
    }
    try (RawConnection connection = new RawConnection(node.port())) {
      assertThat(connection.write("GET /node HTTP/1.0\r\n\r\n").readAll()).contains("200 OK");
    }
  }

  @Test
  void long_lists_are_compressed_if_the_client_accepts_it() throws IOException {
    HttpTestUser alice = new HttpTestUser(node);
    HttpTestUser bob = new HttpTestUser(node);
    alice.send(bob.address(), "long ".repeat(10_000));

    HttpResponse<byte[]> answer = read(bob, alice, "gzip");
    assertThat(answer.headers().firstValue("content-encoding")).hasValue("gzip");
    assertThat(answer.body().length).isLessThan(5_000);
    byte[] unpacked = new GZIPInputStream(new ByteArrayInputStream(answer.body())).readAllBytes();
    assertThat(new String(unpacked, UTF_8)).contains("long long");
  }

  @Test
  void a_browser_gets_long_lists_with_zstd_and_short_ones_uncompressed() {
    HttpTestUser alice = new HttpTestUser(node);
    HttpTestUser bob = new HttpTestUser(node);
    alice.send(bob.address(), "long ".repeat(10_000));

    HttpResponse<byte[]> answer =
        await().until(() -> read(bob, alice, BROWSER), one -> coding(one).equals("zstd"));

    assertThat(answer.body()).hasSizeLessThan(5_000);
    assertThat(Zstd.decompress(answer.body())).isEqualTo(read(bob, alice, "identity").body());
    assertThat(coding(read(bob, new HttpTestUser(node), BROWSER))).isEmpty();
  }

  private static HttpResponse<byte[]> read(HttpTestUser user, HttpTestUser peer, String codings) {
    String path = "/dialogs/" + peer.address() + "/messages";
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node.url(path)));
    user.requestHeaders("GET", path, "", ++user.ts).forEach(request::header);
    request.header("Accept-Encoding", codings);
    return HttpTestUser.HTTP
        .sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray())
        .join();
  }

  private static String coding(HttpResponse<?> response) {
    return response.headers().firstValue("content-encoding").orElse("");
  }

  @Test
  void the_inbox_is_never_compressed() {
    HttpTestUser alice = new HttpTestUser(node);
    for (int i = 0; i < 20; i++) {
      new HttpTestUser(node).send(alice.address(), "long ".repeat(30));
    }
    Map<String, String> headers = alice.requestHeaders("GET", "/conversations", "", alice.ts);
    headers.put("Accept-Encoding", BROWSER);

    Reply inbox = alice.call("GET", "/conversations", null, headers);
    assertThat(inbox.header("content-encoding")).isNull();
    assertThat(inbox.body().length()).isGreaterThan(4_096);
  }

  @Test
  void content_type_parameters_and_a_trailing_ampersand_are_ignored() {
    HttpTestUser alice = new HttpTestUser(node);
    Message message =
        Message.dialog(alice.address(), 0, "hi", Bytes.EMPTY, alice.unsigned(alice.ts));
    Map<String, String> headers = alice.headers(message);
    headers.put("Content-Type", "application/json; charset=utf8; version=1");
    String path = "/dialogs/" + alice.address() + "/messages";

    assertThat(alice.post(path, "{\"text\":\"hi\"}", headers).status()).isEqualTo(202);
    assertThat(alice.get(path + "?limit=1&").status()).isEqualTo(200);
  }

  @Test
  void every_answer_has_a_request_id() {
    HttpTestUser anybody = new HttpTestUser(node);

    assertThat(anybody.call("GET", "/node", null, Map.of()).header("x-request-id"))
        .matches("[0-9a-f]{16}");
    assertThat(requestId(anybody, "/nothing", "trace-7_a.b")).isEqualTo("trace-7_a.b");
    assertThat(requestId(anybody, "/node", "a b\"c")).matches("[0-9a-f]{16}");
    assertThat(requestId(anybody, "/node", "x".repeat(65))).matches("[0-9a-f]{16}");
  }

  private static String requestId(HttpTestUser user, String path, String id) {
    return user.call("GET", path, null, Map.of("X-Request-Id", id)).header("x-request-id");
  }

  @Test
  void a_401_names_the_authentication_scheme() {
    Reply unsigned = new HttpTestUser(node).call("GET", "/conversations", null, Map.of());

    assertThat(unsigned.status()).isEqualTo(401);
    assertThat(unsigned.header("www-authenticate")).isEqualTo("Parley");
  }

  @Test
  void answers_are_dated_and_not_cached() {
    HttpTestUser alice = new HttpTestUser(node);
    Reply reply = alice.get("/conversations");

    assertThat(reply.header("date")).endsWith("GMT");
    assertThat(reply.header("cache-control")).isEqualTo("no-store");
    assertThat(reply.header("x-content-type-options")).isEqualTo("nosniff");
  }

  static String rawSend(HttpTestUser from, HttpTestUser to, String text, String more) {
    Message message = Message.dialog(to.address(), 0, text, Bytes.EMPTY, from.unsigned(from.ts));
    return raw(from, "/dialogs/" + to.address() + "/messages", message, text, more);
  }

  static String raw(HttpTestUser from, String path, Message message, String text, String more) {
    String body = "{\"text\":\"" + text + "\"}";
    StringBuilder request = new StringBuilder("POST " + path + " HTTP/1.1\r\nhost: localhost\r\n");
    from.headers(message)
        .forEach((name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
    request.append(more).append("content-type: application/json\r\n");
    request.append("content-length: ").append(body.length()).append("\r\n\r\n");
    return request.append(body).toString();
  }
}
