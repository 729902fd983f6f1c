package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.network.LinkClient;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.SignedMessage;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A private network of real processes, made with the commands that the documentation gives.
@Tag("slow")
class PrivateNetworkIT {

  private static final Map<String, String> NONE = Map.of();

  @TempDir private Path directory;

  private static ParleyClientImpl client(JarNode node, SigningKey key) throws IOException {
    return ParleyClientImpl.blocking(ClientOptions.of(node.url(), key));
  }

  private String invite(String option) throws Exception {
    Jar.Result made = Jar.run(directory, NONE, "network", "invite", "--data", "a", option);
    assertThat(made.code()).as(made.err()).isZero();
    return made.out().strip();
  }

  @Test
  void a_second_node_joins_by_a_link_and_a_message_crosses() throws Exception {
    SigningKey ada = SigningKey.random();
    SigningKey ben = SigningKey.random();
    try (JarNode a = JarNode.in(directory, NONE, "--data", "a", "--private")) {
      await(LinkClient.of(client(a, ada)).join(a.firstLink()));
      String link = invite("--for-node");
      try (JarNode b = JarNode.in(directory, NONE, "--data", "b", "--join", link)) {
        ParleyClientImpl atB = client(b, ben);
        JoinLink forBen = JoinLink.parse(invite("--uses=1"));
        await().ignoreExceptions().until(() -> await(LinkClient.of(atB).join(forBen)) != null);

        await(
            atB.send(new Recipient.Peer(ada.address()), Draft.text("hi"), WriteConcern.COMMITTED));

        ParleyClientImpl atA = client(a, ada);
        Recipient withBen = new Recipient.Peer(ben.address());
        await()
            .untilAsserted(() ->
                assertThat(await(atA.messages(withBen, MessageFilter.latest(9))).messages())
                    .extracting(SignedMessage::text)
                    .containsExactly("hi"));
        assertThat(b.log() + b.output())
            .contains("this node is private")
            .doesNotContain(link.substring(link.indexOf('=')));
      }
    }
  }

  @Test
  void a_node_that_is_killed_again_and_again_while_it_founds_has_one_network() throws Exception {
    Path data = directory.resolve("a");
    killWhenItHas(data.resolve("root.key"));
    String root = Files.readString(data.resolve("root.key"));
    killWhenItHas(data.resolve("db/NETWORK"));
    killWhenItHas(data.resolve("url"));

    try (JarNode node = JarNode.in(directory, NONE, "--data", "a")) {
      ParleyClientImpl ada = client(node, SigningKey.random());
      await(LinkClient.of(ada).join(node.firstLink()));

      assertThat(await(ada.requests().get("/network", json -> json)).getString("role"))
          .isEqualTo("admin");
      assertThat(data.resolve("root.key")).hasContent(root);
    }
  }

  private void killWhenItHas(Path file) throws Exception {
    Process node =
        Jar.process(directory, NONE, "node", "--data", "a", "--http", "127.0.0.1:0", "--private")
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD)
            .start();
    try {
      await().pollInterval(Duration.ofMillis(2)).until(() -> Files.exists(file));
    } finally {
      node.destroyForcibly().waitFor();
    }
  }

  @Test
  void a_bootstrap_address_on_another_machine_stops_the_start() throws Exception {
    String peer = "/ip4/192.0.2.1/tcp/1/p2p/16Uiu2HAmG9wtyMGxaa9h7tQBJXvKBkL61stVuarXiiPg7pVjtwiW";

    Jar.Result refused = Jar.run(directory, NONE, "node", "--bootstrap", peer);

    assertThat(refused.code()).isOne();
    assertThat(refused.err()).contains("--join LINK", "--open");
  }
}
