package dev.parley.compat.demos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.OptionsEditor;
import dev.parley.compat.demos.server.SocketLimits;
import dev.parley.compat.demos.server.SocketOptions;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions.Network;
import dev.parley.compat.demos.server.signaling.SignalingServerOptions;
import dev.parley.node.InvalidSettingException;
import dev.parley.node.config.NodeConfig;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The roles and settings that Demos adds to those of a node.
class DemosSettingsTest {

  @TempDir private Path directory;

  private NodeOptions load(String toml) throws IOException {
    Path file = Files.writeString(directory.resolve("node.toml"), toml);
    return NodeConfig.load(file, Map.of(), Map.of()).options();
  }

  @Test
  void every_setting_of_the_signaling_server_is_read() throws IOException {
    NodeOptions options =
        load(
            """
            roles = ["demos-signaling"]
            [demos.signaling]
            host = "::1"
            port = 30
            trust_forwarded_for = true
            register_mode = "strict"
            offline_keys = false
            """);

    assertThat(options.roles()).isEmpty();
    assertThat(options.extensions())
        .containsExactly(DemosServerOptions.NONE.withSignaling(everySignalingSetting()));
  }

  private static SignalingServerOptions everySignalingSetting() {

    return new SignalingServerOptions(
        new SocketOptions("::1", 30, true, SocketLimits.DEFAULT),
        SignalingServerOptions.RegisterMode.STRICT,
        false,
        SignalingServerOptions.DEFAULT.offlineLimit());
  }

  @Test
  void the_shipped_settings_are_the_defaults_of_embedded_servers() {
    Map<String, String> flags =
        Map.of("roles", "store,demos-l2ps,demos-signaling", "demos.l2ps.networks", "one");
    NodeOptions options = NodeConfig.load(NodeConfig.DEFAULT_FILE, Map.of(), flags).options();

    assertThat(options.roles()).containsExactly(NodeRole.STORE);
    assertThat(options.extensions())
        .containsExactly(
            DemosServerOptions.NONE
                .withSignaling(SignalingServerOptions.DEFAULT)
                .withL2ps(
                    OptionsEditor.with(
                        L2psServerOptions.DEFAULT,
                        "networks",
                        List.of(new Network("one", Set.of())))));
  }

  @Test
  void json_has_the_same_roles_and_settings() throws IOException {
    JsonObject json =
        JsonObject.of(
            "roles",
            JsonArray.of("demos-signaling"),
            "demos",
            JsonObject.of("signaling", JsonObject.of("port", 30)));

    assertThat(NodeOptions.fromJson(json).extensions())
        .isNotEmpty()
        .isEqualTo(load("roles = ['demos-signaling']\ndemos.signaling.port = 30").extensions());
  }

  @Test
  void settings_without_a_role_start_no_server() throws IOException {
    assertThat(load("[demos.signaling]\nport = 1").extensions()).isEmpty();
  }

  @Test
  void rpc_signaling_port_overrides_the_file_but_not_the_parley_variable() throws IOException {
    assertThat(signalingPort(Map.of("RPC_SIGNALING_PORT", ""))).isEqualTo(30);
    assertThat(signalingPort(Map.of("RPC_SIGNALING_PORT", "40"))).isEqualTo(40);
    assertThat(
            signalingPort(Map.of("RPC_SIGNALING_PORT", "40", "PARLEY_DEMOS_SIGNALING_PORT", "50")))
        .isEqualTo(50);
  }

  @Test
  void an_invalid_rpc_signaling_port_is_named_in_the_error() {
    assertThatThrownBy(() -> signalingPort(Map.of("RPC_SIGNALING_PORT", "x")))
        .isInstanceOf(InvalidSettingException.class)
        .hasMessageStartingWith("demos.signaling.port = x (RPC_SIGNALING_PORT) must ");
  }

  private int signalingPort(Map<String, String> environment) throws IOException {
    Path file = Files.writeString(directory.resolve("node.toml"), "demos.signaling.port = 30");
    NodeOptions options =
        NodeConfig.load(file, environment, Map.of("roles", "demos-signaling")).options();
    return ((DemosServerOptions) options.extensions().getFirst()).signaling().sockets().port();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "roles = ['demos-l2ps']|demos.l2ps.networks must name a network for the role demos-l2ps",
        "roles = ['demos-signaling', 'http']|must contain store",
        "roles = ['cook']|must be one of store, http, p2p, demos-signaling, demos-l2ps",
        "roles = []|must name at least one of store, http, p2p, demos-signaling, demos-l2ps",
        "demos.signaling.prot = 1|did you mean demos.signaling.port?",
      })
  void wrong_roles_and_names_are_explained(String toml, String error) {
    assertThatThrownBy(() -> load(toml))
        .isInstanceOf(InvalidSettingException.class)
        .hasMessageContaining(error);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "DEMOS_SIGNALING_HOST|``",
        "DEMOS_SIGNALING_PORT|65535",
        "DEMOS_SIGNALING_REGISTER_MODE|some",
        "DEMOS_L2PS_PORT|65535",
        "DEMOS_L2PS_NETWORKS|a network",
        "DEMOS_L2PS_MEMBERS|nowhere:00",
        "DEMOS_L2PS_REGISTRATIONS_PER_MINUTE|-1",
        "DEMOS_MAIL_KEEP_DAYS|0",
      })
  void a_wrong_value_is_reported_even_without_the_role(String name, String value) {
    String variable = "PARLEY_" + name;
    String setting = name.toLowerCase(Locale.ROOT).replaceFirst("_", ".").replaceFirst("_", ".");

    assertThatThrownBy(() -> NodeConfig.load(null, Map.of(variable, value), Map.of()))
        .isInstanceOf(InvalidSettingException.class)
        .hasMessageStartingWith(setting + " = " + value + " (" + variable + ") must ");
  }
}
