package dev.parley.node.certificates;

import static dev.parley.Wait.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.server.FormerUrls;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RedirectServerTest {

  private final Vertx vertx = Vertx.vertx();
  private final RedirectServer server =
      new RedirectServer(vertx, "https://chat.example.org", FormerUrls.none());
  private final int port = await(server.listen("127.0.0.1", 0));

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  @Test
  void no_request_is_redirected_to_another_site() throws IOException {
    for (String target : List.of("/", "@evil.example", ".evil.example", "http://evil.example/")) {
      assertThat(get(target)).contains("location: https://chat.example.org/\r\n");
    }
  }

  @Test
  void idle_connections_do_not_keep_the_authority_out() throws IOException {
    server.answerChallenges(Map.of("token", "proof"));
    List<Socket> idle = new ArrayList<>();
    try {
      for (int i = 0; i <= RedirectServer.MAX_CONNECTIONS; i++) {
        idle.add(new Socket("127.0.0.1", port));
      }
      idle.getFirst().setSoTimeout(9_000);
      assertThat(idle.getFirst().getInputStream().read()).isEqualTo(-1);

      assertThat(get("/.well-known/acme-challenge/token")).endsWith("\r\n\r\nproof");
      assertThat(get("/.well-known/acme-challenge/other")).startsWith("HTTP/1.1 404");
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  @Test
  void many_tiny_headers_are_refused() throws IOException {
    assertThat(get("/ HTTP/1.1\r\n" + "a:b\r\n".repeat(100) + "a:")).startsWith("HTTP/1.1 431");
  }

  private String get(String target) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", port)) {
      String request = "GET " + target + " HTTP/1.1\r\nHost: evil.example\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }
}
