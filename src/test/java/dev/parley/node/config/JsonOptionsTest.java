package dev.parley.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dev.parley.node.InvalidSettingException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The JSON form of a node's options.
class JsonOptionsTest {

  @Test
  void values_are_read_by_the_names_of_the_settings() {
    NodeOptions options =
        NodeOptions.fromJson(
            JsonObject.of(
                "data", "chat",
                "roles", JsonArray.of("store", "http"),
                "http", JsonObject.of("port", 8080, "limits", Map.of("ip_rate", 5)),
                "p2p.kademlia", false,
                "store", JsonObject.of("retention_days", 90)));

    assertThat(options.keyFile()).isEqualTo(Path.of("chat", "node.key"));
    assertThat(options.roles()).isEqualTo(Set.of(NodeRole.STORE, NodeRole.HTTP));
    assertThat(options.http().port()).isEqualTo(8080);
    assertThat(options.http().perIp().perSecond()).isEqualTo(5);
    assertThat(options.network().kademlia()).isFalse();
    assertThat(options.store().retention()).isEqualTo(Duration.ofDays(90));
  }

  @Test
  void the_shipped_settings_file_means_the_same_as_json() throws IOException {
    Path file = NodeConfig.DEFAULT_FILE;
    JsonObject json = new JsonObject(new TomlMapper().readTree(file.toFile()).toString());
    json.remove("log");
    json.remove("cluster");

    assertThat(NodeOptions.fromJson(json))
        .isEqualTo(NodeConfig.load(file, Map.of(), Map.of()).options());
  }

  @Test
  void a_comma_does_not_split_an_item_of_a_list() {
    JsonObject json = JsonObject.of("http.cors_origins", JsonArray.of("https://a.example,*"));

    assertThat(NodeOptions.fromJson(json).http().corsOrigins()).doesNotContain("*");
  }

  @Test
  void null_means_the_default() {
    assertThat(NodeOptions.fromJson(new JsonObject("{\"data\": null, \"http\": null}")))
        .isEqualTo(NodeOptions.fromJson(new JsonObject()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"http": {"port": 70000}}     | http.port = 70000 (JSON) must be a whole number
          {"htpp": {"port": 1}}         | htpp.port (JSON) is not a setting; did you mean http.port?
          {"http": 8080}                | http (JSON) is not a setting but a table
          {"roles": [{"store": true}]}  | roles (JSON) must be a list of strings
          {"htp": {}}                   | htp (JSON) is not a setting
          {"p2p": {"alow_peers": null}} | p2p.alow_peers (JSON) is not a setting
          {"p2p": {"allow_peers": {}}}  | p2p.allow_peers (JSON) must not be a table
          {"p2p": {"allow_peers": [""]}} | p2p.allow_peers (JSON) must be a list of strings
          {"data": ["a", "b"]}          | data = a,b (JSON) must not be a list
          {"log": {"level": "debug"}}   | log (JSON) is not a setting of an embedded node
          {"cluster.enabled": true}     | cluster (JSON) is not a setting of an embedded node
          """)
  void an_invalid_setting_is_refused_by_its_name(String json, String message) {
    assertThatThrownBy(() -> NodeOptions.fromJson(new JsonObject(json)))
        .isInstanceOf(InvalidSettingException.class)
        .hasMessageStartingWith(message);
  }
}
