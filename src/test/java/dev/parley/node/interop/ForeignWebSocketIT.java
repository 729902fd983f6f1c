package dev.parley.node.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.interop.JsOptions;
import dev.parley.libp2p.interop.JsStack;
import dev.parley.node.certificates.TestCertificate;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.interop.JsNode.Session;
import dev.parley.protocol.records.Domain;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// js-libp2p dials the HTTP port of a node that has no other.
@Tag("release")
class ForeignWebSocketIT {

  private static final int MESSAGES = 80;

  private final Users users = new Users();

  @ParameterizedTest
  @ValueSource(strings = {"/ws", "/tls/ws"})
  void a_js_peer_syncs_over_a_web_socket(String layers, @TempDir Path directory) throws Exception {
    TestCertificate tls = TestCertificate.of("127.0.0.1");
    Path pem = Files.writeString(directory.resolve("node.pem"), tls.certificate());
    Path key = Files.writeString(directory.resolve("key.pem"), tls.key());
    int plain = FreePort.next();
    int secure = FreePort.next();
    JsonObject settings =
        new JsonObject()
            .put("data", directory.resolve("data").toString())
            .put("access", "open")
            .put("domain", "127.0.0.1")
            .put("http.port", plain)
            .put("https.host", "127.0.0.1")
            .put("https.port", secure)
            .put("https.redirect_port", 0)
            .put("https.certificate", pem.toString())
            .put("https.key", key.toString())
            .put("p2p.listen", List.of());
    JsOptions js = JsOptions.of(JsStack.JS3).withWebSockets(tls.certificate());
    try (InteropNode node = InteropNode.start(NodeOptions.fromJson(settings));
        JsNode foreigner = JsNode.join(js)) {
      // Together they need several frames in each direction. The texts differ, or two messages of
      // the same millisecond would be one.
      String text = "x".repeat(990);
      String foreignText = "y".repeat(990);
      for (int i = 1; i <= MESSAGES; i++) {
        node.hold(users.ann, i * 60_000L, signed -> users.message(text, signed));
        foreigner.write(users.ann, Domain.MESSAGES, users.message(foreignText), i * 60_000L);
      }
      String address = "/ip4/127.0.0.1/tcp/" + (layers.equals("/ws") ? plain : secure) + layers;

      List<String> announced =
          foreigner.dialAndIdentify(Multiaddr.parse(address).withPeer(node.libp2pId()));
      Session session = foreigner.sync(node, Domain.MESSAGES);

      assertThat(announced).containsExactly("/ip4/127.0.0.1/tcp/" + secure + "/tls/ws");
      assertThat(session.fetched()).isEqualTo(MESSAGES);
      assertThat(foreigner.records(Domain.MESSAGES, 2 * MESSAGES))
          .isEqualTo(node.records(Domain.MESSAGES));
    }
  }
}
