package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.config.Exposure;
import dev.parley.node.config.NodeConfig;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.config.UrlFile;
import dev.parley.protocol.Access;
import dev.parley.protocol.Hash;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What makes a node local, private or open, and what its data directory remembers.
@ExtendWith(VertxExtension.class)
@Tag("slow")
class AccessTest {

  private static final String PEER = "/p2p/16Uiu2HAmG9wtyMGxaa9h7tQBJXvKBkL61stVuarXiiPg7pVjtwiW";

  @TempDir private Path data;

  private Vertx vertx;

  @BeforeEach
  void keep(Vertx vertx) {
    this.vertx = vertx;
  }

  private static NodeOptions settings(Map<String, String> flags) {
    return NodeConfig.load(null, Map.of(), flags).options();
  }

  private Parley start(String access) {
    JsonObject json =
        JsonObject.of("data", data.toString(), "roles", JsonArray.of("store"), "access", access);
    return await(Parley.create(vertx, NodeOptions.fromJson(json)));
  }

  private Parley startAndStop(String access) {
    Parley node = start(access);
    await(node.close());
    return node;
  }

  @ParameterizedTest
  @CsvSource({
    "http.host, 0.0.0.0",
    "http.host, ::",
    "http.host, chat.example.org",
    "http.trust_forwarded_for, true",
    "http.url, https://chat.example.org",
    "p2p.listen, '/ip4/127.0.0.1/tcp/1,/ip6/::/tcp/1'",
    "p2p.announce, /dns4/chat.example.org/tcp/4001"
  })
  void a_setting_that_lets_other_machines_in_is_named_as_the_reason(String name, String value) {
    assertThat(Exposure.exposure(settings(Map.of(name, value))).reason()).contains(name);
  }

  @ParameterizedTest
  @CsvSource({
    "http.host, localhost",
    "http.host, ::1",
    "http.url, http://localhost:8080/chat",
    "http.metrics_listen, 0.0.0.0:9464",
    "p2p.bootstrap, /ip4/127.0.0.1/tcp/1" + PEER
  })
  void a_setting_that_lets_no_other_machine_in_keeps_a_node_local(String name, String value) {
    assertThat(Exposure.exposure(settings(Map.of(name, value)))).hasAllNullFieldsOrProperties();
  }

  @Test
  void an_api_on_another_server_counts_as_reachable_unless_the_application_asks_for_local() {
    NodeOptions mounted = settings(Map.of("http.listen", "false"));

    assertThat(Exposure.exposure(mounted).reason()).isNotNull();
    assertThat(Exposure.exposure(mounted.withAccess(Access.LOCAL)).reason()).isNull();
  }

  @Test
  void a_node_behind_a_proxy_founds_a_network_and_begins_its_link_with_its_url() {
    URI url = URI.create("https://example.org/chat");
    Parley node = await(Parley.create(vertx, TestNetwork.options(data).withUrl(url)));

    assertThat(node.access()).isEqualTo(Access.PRIVATE);
    assertThat(node.firstLink().url()).startsWith("https://example.org/chat/#join=");
  }

  @Test
  void a_node_on_another_server_tells_commands_its_url() {
    URI url = URI.create("http://127.0.0.1:8080/chat");
    NodeOptions options = TestNetwork.options(data).withUrl(url);
    await(Parley.create(vertx, options.withHttp(settings(Map.of("http.listen", "false")).http())));

    assertThat(UrlFile.read(data)).contains(url);
  }

  @Test
  void the_url_of_a_wildcard_listener_has_a_real_address() {
    assertThat(Exposure.url(settings(Map.of("http.host", "0.0.0.0")), 3000, -1))
        .hasPort(3000)
        .extracting(URI::getHost)
        .isNotEqualTo("0.0.0.0");
  }

  @ParameterizedTest
  @CsvSource({
    "auto auto, LOCAL",
    "auto open auto, OPEN",
    "open local, LOCAL",
    "open private auto, PRIVATE",
    "private open, PRIVATE",
    "private local, PRIVATE"
  })
  void the_data_directory_remembers(String starts, Access last) {
    Access access = null;
    for (String wanted : starts.split(" ")) {
      access = startAndStop(wanted).access();
    }

    assertThat(access).isEqualTo(last);
  }

  @Test
  void a_second_start_does_not_change_the_directory_of_a_running_node() {
    start("auto");
    NodeOptions second =
        NodeOptions.at(data)
            .withRoles(Set.of(NodeRole.STORE))
            .withKeyFile(data.resolve("other.key"))
            .withAccess(Access.PRIVATE);

    assertThatThrownBy(() -> await(Parley.create(vertx, second))).hasMessageContaining("in use");
    assertThat(data.resolve("network.json")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "{\"access\":\"private\"}", "{\"access\":\"open\"}", "\0\0\0"})
  void a_damaged_network_file_stops_the_start(String content) throws IOException {
    startAndStop("private");
    Files.writeString(data.resolve("network.json"), content);

    assertThatThrownBy(() -> start("open")).hasMessageContainingAll("network.json", "backup");
  }

  @ParameterizedTest
  @ValueSource(strings = {"root.key", "db"})
  void without_the_network_file_the_rest_still_shows_that_the_node_is_private(String alsoLost)
      throws IOException {
    startAndStop("private");
    Files.delete(data.resolve("network.json"));
    Files.move(data.resolve(alsoLost), data.resolve("lost"));

    for (String access : Set.of("auto", "private", "open")) {
      assertThatThrownBy(() -> start(access)).hasMessageContaining("network.json is missing");
    }
  }

  @Test
  void the_database_of_another_network_stops_the_start() throws IOException {
    startAndStop("private");
    Files.writeString(data.resolve("db/NETWORK"), Hash.of(new byte[Hash.LENGTH]).toHex());

    assertThatThrownBy(() -> start("auto")).hasMessageContaining("different networks");
  }

  @Test
  void the_error_for_a_damaged_link_does_not_quote_it() {
    assertThatThrownBy(() -> settings(Map.of("join", "https://example.org/#join=SECRET")))
        .isInstanceOf(InvalidSettingException.class)
        .hasMessageContaining("copy all of it")
        .hasMessageNotContaining("SECRET");
  }

  @ParameterizedTest
  @CsvSource({
    "access, public",
    "http.url, chat.example.org",
    "http.url, https://example.org/?a=b",
    "node.name, this name has more than thirty-two bytes",
    "network_name, a\u202eb"
  })
  void a_bad_value_is_refused(String name, String value) {
    assertThatThrownBy(() -> settings(Map.of(name, value))).hasMessageStartingWith(name);
  }
}
