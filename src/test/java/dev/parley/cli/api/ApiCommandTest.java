package dev.parley.cli.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.ClientTestNode;
import dev.parley.node.http.request.Endpoint;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class ApiCommandTest {

  private static final Map<String, String> PASSPHRASE = Map.of("PARLEY_PASSPHRASE", "secret");
  private static final String BOB = "0x" + "b0".repeat(20);

  @TempDir private static Path directory;
  private static ClientTestNode node;
  private static String ada;
  private static int groups;

  @BeforeAll
  static void start() {
    node = ClientTestNode.start(directory.resolve("data"));
    ada = InProcessCli.newKey(directory.resolve("ada.json"), PASSPHRASE);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Result api(String... words) {
    return api(node, words);
  }

  private static Result api(ClientTestNode at, String... words) {
    Stream<String> options =
        Stream.of(
            "api",
            "--node",
            at.url().toString(),
            "--key",
            directory.resolve("ada.json").toString());
    return new InProcessCli()
        .environment(PASSPHRASE)
        .run(Stream.concat(options, Stream.of(words)).toArray(String[]::new));
  }

  private static JsonObject response(String... words) {
    Result result = api(words);
    assertThat(result.code()).as(result.out() + result.err()).isZero();
    return new JsonObject(result.out());
  }

  /// A channel, since its kind differs from the usual one.
  private static Hash createChannel() {
    byte[] nonce = new byte[16];
    nonce[0] = (byte) ++groups;
    Hash chat = Ids.groupChat(Address.parse(ada), ChatKind.CHANNEL, Bytes.of(nonce));
    JsonObject create =
        JsonObject.of(
            "op",
            "create",
            "target",
            ada,
            "role",
            "admin",
            "kind",
            "channel",
            "nonce",
            Bytes.of(nonce).toHex(),
            "title",
            "News");
    response("POST", "/groups/" + chat + "/ops", JsonObject.of("ops", List.of(create)).encode());
    return chat;
  }

  static Stream<Endpoint> recordEndpoints() {
    return Stream.of(Endpoint.values()).filter(one -> one.access() == Endpoint.Access.RECORD);
  }

  @ParameterizedTest
  @MethodSource("recordEndpoints")
  void the_node_accepts_the_signature_at_every_record_endpoint(Endpoint endpoint) {
    Hash chat = createChannel();
    String path = endpoint.template().replace("{peer}", BOB).replace("{chat_id}", chat.toHex());
    String body =
        switch (path.substring(path.lastIndexOf('/') + 1)) {
          case "messages" -> "{\"text\": \"grüezi\"}";
          case "control" -> "{\"msg_type\": 200, \"control\": \"AQI=\"}";
          case "read" -> "{\"position\": \"1\"}";
          case "files" -> JsonObject.of("file_id", chat.toHex(), "size", 1_000).encode();
          case "identity" -> "{\"blob\": \"AQI=\"}";
          case "signal" -> "{}";
          default -> "";
        };
    if (endpoint == Endpoint.LEAVE) {
      path +=
          "?prev="
              + response("GET", "/groups/" + chat + "/members").getJsonArray("heads").getString(0);
    }

    Result result = api(endpoint.method().name(), path, body);

    assertThat(result.code()).as(result.out() + result.err()).isZero();
  }

  @Test
  void a_read_with_a_query_is_signed_as_a_request_and_its_signing_string_is_printed() {
    Result result = api("get", "/conversations?limit=1", "--signing-string");

    assertThat(new JsonObject(result.out()).fieldNames()).contains("conversations");
    assertThat(result.err().lines())
        .hasSize(7)
        .startsWith("p2p-mes-1", "GET", "/conversations?limit=1", ada);
  }

  @Test
  void the_headers_authenticate_another_client_and_a_wrong_signature_shows_the_same_string()
      throws Exception {
    Result result = api("GET", "/conversations", "--headers", "--signing-string");
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node.url() + "/conversations"));
    result.lines().stream().map(line -> line.split(": ", 2)).forEach(request::headers);
    HttpClient http = HttpClient.newHttpClient();

    assertThat(http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode())
        .isEqualTo(200);
    request.setHeader("X-Sig", "01".repeat(64) + "00");
    JsonObject problem =
        new JsonObject(http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body());
    assertThat(problem.getJsonArray("signing_strings")).containsExactly(result.err().strip());
  }

  @Test
  void a_wrong_signature_does_not_reveal_the_kind_of_a_chat() throws Exception {
    Hash chat = createChannel();
    String path = "/groups/" + chat + "/messages";
    String body = "{\"text\": \"hi\"}";
    Result signed = api("POST", path, body, "--headers", "--signing-string");
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node.url() + path));
    signed.lines().stream().map(line -> line.split(": ", 2)).forEach(request::headers);
    request
        .setHeader("X-Sig", "01".repeat(64) + "00")
        .POST(HttpRequest.BodyPublishers.ofString(body));
    HttpClient http = HttpClient.newHttpClient();

    String before = http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    response("POST", path, body);
    String whileKindIsCached =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();

    assertThat(new JsonObject(before).getJsonArray("signing_strings"))
        .hasSize(2)
        .contains(signed.err().strip());
    assertThat(whileKindIsCached).isEqualTo(before);
  }

  @Test
  void a_wrong_signature_shows_the_content_behind_each_signing_string() throws Exception {
    JsonObject problem = sendWithWrongSignature("/groups/" + createChannel() + "/messages", "hi");

    List<String> strings =
        problem.getJsonArray("signing_strings").stream().map(String.class::cast).toList();
    assertThat(problem.getJsonArray("signed_contents"))
        .hasSize(2)
        .map(hex -> Hash.of(Blake3.hash(HexFormat.of().parseHex((String) hex))).toHex())
        .isEqualTo(strings.stream().map(text -> text.lines().toList().getLast()).toList());
  }

  @Test
  void a_wrong_signature_shows_at_most_a_kibibyte_of_content() throws Exception {
    Hash chat = createChannel();

    JsonObject problem = sendWithWrongSignature("/groups/" + chat + "/messages", "x".repeat(5_000));

    assertThat(problem.getJsonArray("signed_contents").getString(0))
        .startsWith(chat.toHex())
        .hasSize(2 * 1024);
  }

  private JsonObject sendWithWrongSignature(String path, String text) throws Exception {
    String body = JsonObject.of("text", text).encode();
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node.url() + path));
    api("POST", path, body, "--headers").lines().stream()
        .map(line -> line.split(": ", 2))
        .forEach(request::headers);
    request
        .setHeader("X-Sig", "01".repeat(64) + "00")
        .POST(HttpRequest.BodyPublishers.ofString(body));
    try (HttpClient http = HttpClient.newHttpClient()) {
      return new JsonObject(
          http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body());
    }
  }

  @Test
  void a_response_has_no_control_characters_even_if_the_input_is_not_a_terminal() {
    String path = "/groups/" + createChannel() + "/messages";
    String text = "\u009b2J \u202e grüezi";
    response("POST", path, JsonObject.of("text", text).encode());

    String printed = api("GET", path).out();

    assertThat(printed).doesNotContain("\u009b", "\u202e");
    assertThat(new JsonObject(printed).getJsonArray("messages").getJsonObject(0).getString("text"))
        .isEqualTo(text);
  }

  @Test
  void a_wrong_clock_is_explained_and_not_corrected() {
    InstantSource fast = InstantSource.offset(InstantSource.system(), Duration.ofMinutes(5));
    try (ClientTestNode other = ClientTestNode.at(directory.resolve("fast"), fast)) {
      assertThat(api(other, "GET", "/conversations").err()).contains("401", "clock");
    }
  }

  @Test
  void an_error_response_is_printed_and_fails_the_command() {
    Result result = api("GET", "/identity/" + BOB);

    assertThat(result.code()).isEqualTo(1);
    assertThat(new JsonObject(result.out()).getString("code")).isEqualTo("not_found");
    assertThat(result.err()).contains("404").hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET   | conversations         | ''           | slash
          GET   | //127.0.0.1:1/node    | ''           | slash
          GET   | /events               | ''           | --headers
          PUT   | /identity             | {"name": 1}  | name
          POST  | /dialogs/bob/messages | {"text": "a"} | address
          POST  | /groups/00/ops        | [            | JSON
          FETCH | /node                 | ''           | METHOD
          GET   | /node                 | {}           | body
          """)
  void a_request_that_cannot_be_signed_is_a_usage_error(
      String method, String path, String body, String reason) {
    Result result = api(method, path, body);

    assertThat(result.code()).as(result.err()).isEqualTo(2);
    assertThat(result.err()).contains(reason);
  }
}
