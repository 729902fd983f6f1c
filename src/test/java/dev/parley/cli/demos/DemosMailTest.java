package dev.parley.cli.demos;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.compat.demos.proof.ProofKeys;
import dev.parley.crypto.HexSecretFile;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A server forgets what it has sent; the commands of `parley demos` must not.
class DemosMailTest {

  @TempDir static Path directory;

  private static Vertx vertx;
  private static OriginalServer server;

  @BeforeAll
  static void start() throws IOException {
    vertx = Vertx.vertx();
    server = OriginalServer.start(vertx);
    HexSecretFile.create(directory.resolve("key"), new byte[32]);
  }

  @AfterAll
  static void stop() {
    server.close();
    await(vertx.close());
  }

  private static ProofKeys keys(String who) {
    Path seed = directory.resolve(who);
    if (!Files.exists(seed)) {
      new InProcessCli().run("demos", "keys", "new", "--keys", seed.toString());
    }
    try {
      return ProofKeys.fromMaster(HexSecretFile.read(seed));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Result as(String who, String action, String... more) {
    keys(who);
    List<String> words = new ArrayList<>(List.of("demos", action, "--server", server.url()));
    words.addAll(List.of("--as", who, "--keys", directory.resolve(who).toString()));
    words.addAll(List.of(more));
    return new InProcessCli().run(words.toArray(String[]::new));
  }

  /// Five messages that wait for somebody, whose key the sender has known before.
  private static void fiveWaitFor(String who) {
    KnownKeysFile known = new KnownKeysFile(vertx, directory.resolve("alice.peers"), server.url());
    await(known.remember(who, keys(who).kem().publicKey()));
    for (int i = 0; i < 5; i++) {
      assertThat(as("alice", "send", who, "message " + i).out()).startsWith("queued");
    }
  }

  private static List<String> messages(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> "alice> message " + i).toList();
  }

  @Test
  void listing_peers_loses_no_queued_message() {
    fiveWaitFor("bb");
    Result looked = as("bb", "peers");
    assertThat(looked.code()).isZero();
    assertThat(looked.out() + looked.err()).isEmpty();
    assertThat(as("bb", "listen", "--count", "5", "--seconds", "10").lines())
        .isEqualTo(messages(0, 5));
  }

  @Test
  void sending_loses_no_queued_message() {
    fiveWaitFor("cc");
    assertThat(as("cc", "send", "cc", "to myself").lines()).containsExactly("sent");
    List<String> found = as("cc", "listen", "--count", "6", "--seconds", "10").lines();
    assertThat(found).containsAll(messages(0, 5)).contains("cc> to myself");
  }

  @Test
  void receiving_two_messages_leaves_the_rest_queued() {
    fiveWaitFor("dd");
    assertThat(as("dd", "listen", "--count", "2", "--seconds", "10").lines())
        .isEqualTo(messages(0, 2));
    assertThat(as("dd", "listen", "--count", "2", "--seconds", "10").lines())
        .isEqualTo(messages(2, 4));
    assertThat(as("dd", "listen", "--count", "1", "--seconds", "10").lines())
        .isEqualTo(messages(4, 5));
    assertThat(as("dd", "listen", "--seconds", "1").out()).isEmpty();
  }

  private static Result onL2ps(String who, String action, String... more) {
    List<String> words = new ArrayList<>(List.of("demos", "l2ps", action));
    words.addAll(List.of("--server", server.url(), "--network", "net", "--network-key"));
    words.add(directory.resolve("key").toString());
    words.addAll(List.of("--keys", directory.resolve(who).toString()));
    words.addAll(List.of(more));
    return new InProcessCli().run(words.toArray(String[]::new));
  }

  @Test
  void no_l2ps_command_loses_queued_messages() {
    keys("ann");
    String bob = DemosKeysCommand.address(keys("bob"));
    for (int i = 0; i < 5; i++) {
      assertThat(onL2ps("ann", "send", bob, "message " + i).out()).startsWith("queued");
    }

    assertThat(onL2ps("bob", "peers").lines()).containsExactly(bob + " (you)");
    assertThat(onL2ps("bob", "history", bob).code()).isZero();

    assertThat(onL2ps("bob", "listen", "--count", "2", "--seconds", "10").lines())
        .satisfiesExactly(
            line -> assertThat(line).endsWith("> message 0"),
            line -> assertThat(line).endsWith("> message 1"));
    assertThat(onL2ps("bob", "listen", "--count", "3", "--seconds", "10").out())
        .containsSubsequence("> message 2", "> message 3", "> message 4");
  }
}
