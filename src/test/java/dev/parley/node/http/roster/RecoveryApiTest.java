package dev.parley.node.http.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Fetching an identity with a recovery token.
@Tag("slow")
class RecoveryApiTest {
  @TempDir private static Path directory;
  private static PrivateHttpNode network;

  @BeforeAll
  static void start() {
    network = new PrivateHttpNode(directory);
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  private static String tokenOf(HttpTestUser user) {
    byte[] bytes =
        user.key
            .sign(1, "parley/recovery-token/1".getBytes(StandardCharsets.US_ASCII))
            .view()
            .clone();
    bytes[32] = (byte) (bytes[32] | ((bytes[64] % 27) << 7));
    return HexFormat.of().formatHex(bytes, 0, 64);
  }

  private static Reply recover(String token) {
    return network
        .stranger()
        .signed("POST", "/recovery", new JsonObject().put("token", token).encode());
  }

  @Test
  void a_token_gives_the_identity_of_its_signer() {
    HttpTestUser ben = network.member();
    assertThat(recover(tokenOf(ben)).code()).isEqualTo("not_found");
    ben.publish(new byte[10]);
    assertThat(recover(tokenOf(ben)).body())
        .isEqualTo(ben.get("/identity/" + ben.address()).body());
  }

  @Test
  void the_token_of_a_key_that_is_out_is_refused_with_the_reason() {
    HttpTestUser removed = network.member();
    HttpTestUser replaced = network.member();
    network.remove(removed);
    network.changeKey(replaced);
    PrivateHttpNode.awaitRefusal(removed);
    PrivateHttpNode.awaitRefusal(replaced);

    assertThat(recover(tokenOf(removed)).json().getString("reason")).isEqualTo("removed");
    assertThat(recover(tokenOf(replaced)).json().getString("reason")).isEqualTo("replaced");
    assertThat(recover(tokenOf(network.stranger())).code()).isEqualTo("not_invited");
  }

  @Test
  void a_malformed_token_is_rejected() {
    for (String token :
        List.of("", "zz".repeat(64), "00".repeat(64), "ff".repeat(64), "01".repeat(65))) {
      assertThat(recover(token).field()).as(token).isEqualTo("token");
    }
  }
}
