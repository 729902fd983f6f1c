package dev.parley.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.InvalidSettingException;
import dev.parley.node.turn.TurnOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TurnSettingsTest {

  private static final String SECRET = "hunter2-hunter2-hunter2";

  private static TurnOptions read(JsonObject turn) {
    return TurnSettings.loadSecret(NodeOptions.fromJson(JsonObject.of("turn", turn)).turn());
  }

  private static void assertRefused(JsonObject turn, String reason) {
    assertThatThrownBy(() -> read(turn))
        .isInstanceOf(InvalidSettingException.class)
        .hasMessageContaining(reason)
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "example.org",
        "turn://example.org",
        "turn:a:0",
        "turn:a:65536",
        "turn:-a",
        "turn:::1",
        "stun:a?transport=udp",
        "turn:a?transport=sctp"
      })
  void an_invalid_url_is_refused(String url) {
    assertRefused(JsonObject.of("urls", url, "secret", SECRET), "must be stun:, turn: or turns:");
  }

  @Test
  void a_backend_needs_a_port() {
    assertRefused(JsonObject.of("backend", "turn", "secret", SECRET), "must be HOST:PORT");
  }

  @Test
  void only_stun_works_without_a_secret() {
    assertThat(read(JsonObject.of("urls", "stun:[::1]:3478")).urls())
        .containsExactly("stun:[::1]:3478");
    assertRefused(JsonObject.of("urls", "turns:a"), "needs turn.secret");
    assertRefused(JsonObject.of("backend", "a:1"), "needs turn.secret");
  }

  @Test
  void the_secret_is_never_printed() {
    assertThat(read(JsonObject.of("backend", "a:1", "secret", SECRET)).toString())
        .doesNotContain(SECRET);
    assertRefused(JsonObject.of("backend", "a:1", "secret", "hunter2"), "16 to 256");
    assertRefused(JsonObject.of("backend", "a:1", "secret", List.of(SECRET)), "must not be a list");
  }

  @Test
  void a_file_has_the_secret_unless_the_setting_does(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("secret");
    JsonObject turn = JsonObject.of("backend", "a:1", "secret_file", file.toString());
    assertRefused(turn, "cannot be read");
    Files.writeString(file, SECRET.repeat(100));
    assertRefused(turn, "16 to 256");

    Files.writeString(file, SECRET + "\n");

    assertThat(read(turn).secret()).isEqualTo(SECRET);
    assertThat(read(turn.put("secret", SECRET + "!")).secret()).isEqualTo(SECRET + "!");
  }
}
