package dev.parley.node.http.files;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.files.SampleFile;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.RawConnection;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.site.WebClientVerticle;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BodyHandler;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PiecesApiTest {

  private static HttpTestNode node;

  private final FileUser ada = new FileUser(node);
  private final FileUser ben = new FileUser(node);

  @BeforeAll
  static void start(@TempDir Path directory) {
    node = HttpTestNode.withStore(directory, HttpTestNode.optionsWithMetrics());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void an_upload_is_resumed_and_the_peer_downloads_it() {
    SampleFile file = ada.file(SampleFile.THREE_PIECES);
    ada.announce(file, file.size(), ben);
    assertThat(ada.state(file).body())
        .isEqualTo("{\"size\":525288,\"pieces\":3,\"has_list\":false,\"missing\":[[0,3]]}");
    assertThat(ada.putPiece(file, 0, file.piece(0)).code()).isEqualTo("list_missing");
    assertThat(ada.putList(file, file.list()).status()).isEqualTo(204);
    assertThat(ada.putPiece(file, 1, file.piece(1)).status()).isEqualTo(204);
    assertThat(ada.missing(file)).isEqualTo("[[0,1],[2,3]]");

    for (int index : List.of(2, 0, 1)) {
      assertThat(ada.putPiece(file, index, file.piece(index)).status()).isEqualTo(204);
    }

    assertThat(ben.missing(file)).isEqualTo("[]");
    assertThat(ben.user.download(FileUser.path(file) + "/list").body())
        .isEqualTo(file.list().view());
    HttpResponse<byte[]> piece = ben.piece(file, 1);
    assertThat(piece.body()).isEqualTo(file.piece(1).view());
    assertThat(piece.headers().map())
        .containsEntry("content-type", List.of("application/octet-stream"))
        .containsEntry("cache-control", List.of("no-store"))
        .containsEntry("x-content-type-options", List.of("nosniff"))
        .doesNotContainKey("content-encoding");
    assertThat(node.metrics().body()).containsPattern("parley_files_read_total [1-9]");
  }

  @Test
  void a_file_is_missing_until_the_node_has_all_of_it_unless_it_was_withdrawn() {
    List<SampleFile> files = Stream.of(11, 12, 13, 14, 15).map(ada::file).toList();
    ada.announce(files.get(1), files.get(1).size(), ben);
    ada.upload(files.get(2), ben);
    ada.upload(files.get(3), ben, 0);
    ada.upload(files.get(4), ben);
    ada.announce(files.get(4), 0, ben);
    List<String> ids = files.stream().map(file -> file.id().toHex()).toList();
    String body = JsonObject.of("files", new JsonArray(ids)).encode();

    assertThat(ada.user.signed("POST", "/records/missing", body).json().getJsonArray("files"))
        .containsExactlyElementsOf(ids.subList(0, 3));
    assertThat(ben.user.signed("POST", "/records/missing", body).json().getJsonArray("files"))
        .hasSize(5);
  }

  @Test
  void a_reader_learns_that_a_piece_is_missing() {
    SampleFile file = ada.file(10);
    ada.upload(file, ben);

    assertThat(ben.user.get(FileUser.path(file) + "/pieces/0").code()).isEqualTo("piece_missing");
  }

  @Test
  void a_withdrawal_frees_the_space() {
    SampleFile file = ada.file(10);
    ada.upload(file, ben, 0);
    assertThat(node.files().file(file.ref())).exists();

    ada.announce(file, 0, ben);

    assertThat(ben.state(file).code()).isEqualTo("no_file");
    await().until(() -> !Files.exists(node.files().file(file.ref())));
  }

  @Test
  void malformed_requests_say_what_is_wrong() {
    SampleFile file = ada.file(10);
    ada.upload(file, ben);
    String path = FileUser.path(file);

    for (String index : List.of("1", "-1", "00", "x", "99999999999", "0%2F0")) {
      assertThat(ada.user.get(path + "/pieces/" + index).field()).as(index).isEqualTo("index");
    }
    assertThat(ada.user.get(path + "%2F0/list").field()).isEqualTo("file_id");
    assertThat(ada.user.get("/files/ada/" + file.id()).field()).isEqualTo("author");
    assertThat(ada.user.put(path + "/pieces/0", new byte[Pieces.PIECE_BYTES + 1]).code())
        .isEqualTo("too_large");
    Map<String, String> json = ada.user.requestHeaders("PUT", path + "/list", "{}", ada.user.ts);
    json.put("Content-Type", "application/json");
    assertThat(ada.user.call("PUT", path + "/list", "{}", json).code())
        .isEqualTo("unsupported_media_type");
  }

  @Test
  void files_pass_the_proxy_of_the_web_client() {
    WebClientVerticle proxy = new WebClientVerticle(URI.create(node.url("")), 0);
    await(node.vertx().deployVerticle(proxy));

    assertRoundTripAt("http://127.0.0.1:" + proxy.page().getPort(), HttpClient.Version.HTTP_1_1);
  }

  @Test
  void files_pass_the_server_of_an_application_below_a_prefix() {
    Router router = Router.router(node.vertx());
    router.route("/chat/*").subRouter(node.router());
    router.route("/read/*").handler(BodyHandler.create(false));
    router.route("/read/*").subRouter(node.router());
    int port =
        await(node.vertx().createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
            .actualPort();

    assertRoundTripAt("http://127.0.0.1:" + port + "/chat", HttpClient.Version.HTTP_2);
    assertRoundTripAt("http://127.0.0.1:" + port + "/read", HttpClient.Version.HTTP_1_1);
  }

  @Test
  void a_piece_may_take_longer_than_a_request_as_long_as_it_keeps_arriving(@TempDir Path data)
      throws InterruptedException {
    Duration limit = Duration.ofSeconds(2);
    HttpLimits limits = HttpLimits.defaults().withTimes(Duration.ofSeconds(30), limit);
    try (HttpTestNode strict =
            HttpTestNode.withStore(data, HttpTestNode.options().withLimits(limits));
        RawConnection slow = new RawConnection(strict.port())) {
      String part = "x".repeat(Pieces.PIECE_BYTES / 16);
      FileUser cleo = new FileUser(strict);
      String path = FileUser.path(cleo.file(1)) + "/list";
      slow.write("PUT " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 262144\r\n");
      cleo.user
          .requestHeaders("PUT", path, part.repeat(16), cleo.user.ts)
          .forEach((name, value) -> slow.write(name + ": " + value + "\r\n"));
      slow.write("Content-Type: application/octet-stream\r\n\r\n");

      for (int i = 0; i < 16; i++) {
        Thread.sleep(limit.toMillis() / 12);
        slow.write(part);
      }

      // The whole body was read, and has the right signature.
      assertThat(slow.readAnswer()).contains("no_file");
    }
  }

  private void assertRoundTripAt(String url, HttpClient.Version version) {
    node.servedAt(url, HttpClient.newBuilder().version(version).build());
    try {
      FileUser cleo = new FileUser(node);
      SampleFile file = cleo.file(Pieces.PIECE_BYTES);
      assertThat(cleo.state(file).code()).isEqualTo("no_file");
      cleo.upload(file, ben, 0);
      assertThat(ben.piece(file, 0).body()).isEqualTo(file.piece(0).view());
    } finally {
      node.servedAt(null, HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
    }
  }
}
