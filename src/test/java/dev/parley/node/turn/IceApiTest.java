package dev.parley.node.turn;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.client.ClientOptions;
import dev.parley.node.Parley;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.roster.RootKeyFile;
import dev.parley.protocol.Access;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class IceApiTest {

  private static final InetSocketAddress BACKEND = InetSocketAddress.createUnresolved("turn", 3479);
  private static final TurnOptions BUNDLED =
      new TurnOptions(List.of(), BACKEND, Coturn.SECRET, null);

  @TempDir private Path directory;

  private HttpTestNode start(TurnOptions turn, Access access) {
    return HttpTestNode.withTurn(directory, HttpTestNode.options().withAccess(access), turn);
  }

  @Test
  void each_user_has_a_fixed_pseudonym_that_depends_on_the_secret() {
    try (HttpTestNode node = start(BUNDLED, Access.LOCAL)) {
      HttpTestUser ada = new HttpTestUser(node);
      HttpTestUser.Reply reply = ada.get("/ice");
      String pseudonym = reply.json().getString("username").split(":")[1];

      assertThat(reply.header("cache-control")).isEqualTo("no-store");
      assertThat(
              TurnCredentials.issue(Coturn.SECRET, ada.address().view(), Instant.EPOCH).username())
          .isEqualTo("43200:" + pseudonym);
      assertThat(TurnCredentials.issue("other", ada.address().view(), Instant.EPOCH).username())
          .doesNotContain(pseudonym);
      assertThat(new HttpTestUser(node).get("/ice").body()).doesNotContain(pseudonym);
      assertThat(new HttpTestUser(node).claiming(ada.address()).get("/ice").status())
          .isEqualTo(401);
    }
  }

  @Test
  void an_embedded_node_answers_another_origin_below_a_prefix() {
    try (HttpTestNode node = start(BUNDLED, Access.LOCAL)) {
      Router router = Router.router(node.vertx());
      router.route("/chat/*").subRouter(node.router());
      int port =
          await(node.vertx().createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
              .actualPort();
      node.servedAt("http://127.0.0.1:" + port + "/chat");
      HttpTestUser ada = new HttpTestUser(node);
      Map<String, String> headers = new HashMap<>(ada.requestHeaders("GET", "/ice", "", ada.ts));
      headers.put("Origin", "http://localhost:1");

      HttpTestUser.Reply reply = ada.call("GET", "/ice", null, headers);

      assertThat(reply.json().getJsonArray("urls"))
          .containsExactly("stun:127.0.0.1:3479", "turn:127.0.0.1:3479?transport=udp");
      assertThat(reply.header("access-control-allow-origin")).isIn("*", "http://localhost:1");
    }
  }

  @Test
  void an_open_node_offers_only_explicit_urls() {
    try (HttpTestNode node = start(BUNDLED, Access.OPEN)) {
      assertThat(new HttpTestUser(node).get("/ice").body()).isEqualTo("{\"urls\":[]}");
    }
    try (HttpTestNode node =
        start(
            new TurnOptions(List.of("turns:example.org"), BACKEND, Coturn.SECRET, null),
            Access.OPEN)) {
      assertThat(new HttpTestUser(node).get("/ice").json().getJsonArray("urls"))
          .containsExactly("turns:example.org");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "https://chat.example.org/club, chat.example.org, 443",
    "https://[2001:db8::1]:8443, [2001:db8::1], 8443"
  })
  void the_urls_follow_the_public_url(String url, String host, int port) throws IOException {
    JsonObject https =
        JsonObject.of("host", "127.0.0.1", "port", 0, "redirect_port", 0)
            .put("acme_url", "https://127.0.0.1:" + FreePort.next());
    JsonObject settings =
        JsonObject.of("data", directory.toString(), "domain", "chat.example.org", "https", https)
            .put("turn", JsonObject.of("backend", "turn:3479", "secret", Coturn.SECRET))
            .put("http", JsonObject.of("port", 0, "instances", 1, "url", url))
            .put("p2p", JsonObject.of("listen", List.of()));
    Vertx vertx = Vertx.vertx();
    try {
      Parley node = await(Parley.create(vertx, NodeOptions.fromJson(settings)));
      URI local = URI.create("http://127.0.0.1:" + node.httpPort());
      try (BlockingClient root =
          BlockingClient.blocking(ClientOptions.of(local, RootKeyFile.read(directory)))) {
        assertThat(
                root.await(root.client().requests().get("/ice", json -> json)).getJsonArray("urls"))
            .containsExactly(
                "stun:" + host + ":3479",
                "turn:" + host + ":3479?transport=udp",
                "turn:" + host + ":" + port + "?transport=tcp");
      }
    } finally {
      await(vertx.close());
    }
  }
}
