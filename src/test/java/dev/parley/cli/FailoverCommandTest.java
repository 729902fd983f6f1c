package dev.parley.cli;

import static dev.parley.Wait.await;
import static dev.parley.node.TestNetwork.url;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.network.NetworkClient;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FailoverCommandTest {

  @TempDir private Path directory;

  @Test
  void a_command_goes_on_at_a_node_that_an_earlier_command_has_learned_and_says_so() {
    Vertx vertx = Vertx.vertx();
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      String key = directory.resolve("ada.json").toString();
      String ada = InProcessCli.newKey(Path.of(key), Map.of("PARLEY_PASSPHRASE", "try"));
      network.byRoot(OpType.ADD, Address.parse(ada), Role.MEMBER, Terms.NONE);
      Parley second = network.addNode("second");
      NetworkClient atSecond = NetworkClient.of(network.client(second, network.root()));
      await()
          .ignoreExceptions()
          .until(() -> await(atSecond.fallbacks()).containsKey(url(network.first())));
      InProcessCli shell = new InProcessCli().environment("PARLEY_PASSPHRASE", "try");
      String[] inbox = {"chat", "--key", key, "--node", url(second).toString(), "inbox"};
      assertThat(shell.run(inbox).err()).doesNotContain("instead");

      network.stop("second");
      InProcessCli.Result result = shell.run(inbox);

      assertThat(result.code()).isZero();
      assertThat(result.err()).containsOnlyOnce("Using " + url(network.first()) + " instead.");
    } finally {
      await(vertx.close());
    }
  }
}
