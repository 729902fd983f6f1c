package dev.parley.node.turn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.NeedsLinux;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.tls.TestTls;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the real coturn allows to those who reach it through the HTTPS port.
@Tag("slow")
@NeedsLinux
class RelayAttackTest {

  @AutoClose private static Coturn coturn;
  @AutoClose private static HttpTestNode node;
  private static TurnCredentials member;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    coturn = new Coturn(directory);
    InetSocketAddress backend = InetSocketAddress.createUnresolved("localhost", coturn.port);
    node =
        HttpTestNode.withTurn(
            directory.resolve("db"),
            TestTls.options(),
            new TurnOptions(List.of(), backend, Coturn.SECRET, null));
    JsonObject ice = new HttpTestUser(node).get("/ice").json();
    member = new TurnCredentials(ice.getString("username"), ice.getString("credential"));
  }

  private static int allocate(TurnCredentials credentials, byte protocol) throws Exception {
    try (TurnClient client = new TurnClient(node.httpsPort(), credentials)) {
      return client.allocate(protocol);
    }
  }

  private static TurnCredentials issued(String secret, int hoursAgo) {
    return TurnCredentials.issue(
        secret, new byte[1], Instant.now().minus(Duration.ofHours(hoursAgo)));
  }

  @Test
  void missing_wrong_and_expired_credentials_are_refused() throws Exception {
    assertThat(allocate(issued(Coturn.SECRET, 11), TurnClient.UDP)).isZero();

    assertThat(allocate(null, TurnClient.UDP)).isEqualTo(401);
    assertThat(allocate(issued("another secret", 0), TurnClient.UDP)).isEqualTo(401);
    assertThat(allocate(issued(Coturn.SECRET, 13), TurnClient.UDP)).isEqualTo(401);
  }

  @Test
  void tcp_relaying_is_refused() throws Exception {
    assertThat(allocate(member, TurnClient.TCP)).isEqualTo(442);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1",
        "0.0.0.0",
        "10.0.0.1",
        "192.168.0.1",
        "169.254.169.254",
        "203.0.113.1",
        "224.0.0.1",
        "255.255.255.255",
        "::",
        "::1",
        "fd00::1",
        "::ffff:127.0.0.1",
        "::ffff:10.0.0.1"
      })
  void only_the_relay_address_is_permitted_as_a_peer(String peer) throws Exception {
    try (TurnClient client = new TurnClient(node.httpsPort(), member)) {
      assertThat(client.allocate(TurnClient.UDP)).isZero();
      assertThat(client.permit(Coturn.RELAY_IP)).isZero();

      assertThat(client.permit(peer)).isIn(403, 443);
    }
  }
}
