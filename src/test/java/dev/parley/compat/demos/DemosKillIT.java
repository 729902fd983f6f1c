package dev.parley.compat.demos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.proof.ProofKeys;
import dev.parley.compat.demos.server.TestSocket;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No letter that was answered as queued is lost when the process dies in the middle of its work.
@Tag("slow")
@Order(2)
class DemosKillIT {

  private static final int ROUNDS = TestSize.of(2, 3);

  private static final int LETTERS = L2psServerOptions.DEFAULT.offlineLimit();

  @TempDir private Path directory;

  private final Random random = new Random(20);
  private final ProofKeys ann = keys(1);
  private final ProofKeys bob = keys(2);

  @Test
  void acknowledged_messages_survive_kills_and_the_log_is_intact() throws Exception {
    Path data = directory.resolve("data");
    Set<String> answered = new LinkedHashSet<>();
    for (int round = 0; round < ROUNDS; round++) {
      try (JarNode node = start(data)) {
        sendAndKill(node, round, answered);
      }
      Result verified =
          new InProcessCli().run("demos", "log", "--verify", "--data", data.toString());
      assertThat(verified.out()).endsWith("problems=0\n");
      assertThat(verified.code()).isZero();
    }
    assertThat(answered).hasSizeGreaterThan(ROUNDS);
    try (JarNode node = start(data);
        TestSocket socket = registered(node, bob)) {
      Set<String> missing = new LinkedHashSet<>(answered);
      while (!missing.isEmpty()) {
        JsonObject frame = new JsonObject(socket.read());
        missing.remove(frame.getJsonObject("payload").getString("messageHash"));
      }
      assertThat(node.terminate()).isZero();
    }
  }

  @Test
  void unconfirmed_messages_are_delivered_again_after_a_kill() throws Exception {
    Path data = directory.resolve("data");
    try (JarNode node = start(data)) {
      try (TestSocket sender = registered(node, ann)) {
        for (int i = 0; i < 10; i++) {
          send(sender, "h" + i);
          assertThat(sender.read()).contains("message_queued");
        }
      }
      try (TestSocket recipient = registered(node, bob)) {
        assertThat(recipient.read()).contains("\"h0\"");
        for (int i = 1; i < 10; i++) {
          assertThat(recipient.readWithoutPongs()).contains("\"h" + i + "\"");
        }
        node.kill();
      }
    }
    try (JarNode node = start(data);
        TestSocket recipient = registered(node, bob)) {
      for (int i = 0; i < 10; i++) {
        assertThat(recipient.read()).contains("\"h" + i + "\"");
      }
    }
  }

  private static JarNode start(Path data) throws IOException {
    Map<String, String> environment = new HashMap<>();
    environment.put("PARLEY_ROLES", "demos-l2ps");
    environment.put("PARLEY_DEMOS_L2PS_PORT", "0");
    environment.put("PARLEY_DEMOS_L2PS_NETWORKS", "one");
    environment.put("PARLEY_STORE_DURABILITY", "always");
    return JarNode.start(data, environment);
  }

  /// Sends without waiting for answers, and kills at some answer. Each round has its own sender,
  /// with a fresh quota.
  private void sendAndKill(JarNode node, int round, Set<String> answered) throws Exception {
    try (TestSocket socket = registered(node, keys(10 + round))) {
      Thread sending = new Thread(() -> send(socket, round));
      sending.start();
      int enough = 1 + random.nextInt(LETTERS / 2);
      for (int i = 0; i < enough; i++) {
        JsonObject frame = new JsonObject(socket.read());
        assertThat(frame.getString("type")).isEqualTo("message_queued");
        answered.add(frame.getJsonObject("payload").getString("messageHash"));
      }
      node.kill();
      sending.join();
    }
  }

  private void send(TestSocket socket, int round) {
    for (int i = 0; i < LETTERS; i++) {
      if (!send(socket, round + "-" + i)) {
        return;
      }
    }
  }

  private boolean send(TestSocket socket, String hash) {
    JsonObject encrypted = new JsonObject().put("ciphertext", "Y3Q=").put("nonce", "bm9uY2U=");
    JsonObject payload =
        new JsonObject()
            .put("to", address(bob))
            .put("encrypted", encrypted)
            .put("messageHash", hash);
    String frame = new JsonObject().put("type", "send").put("payload", payload).encode();
    byte[] bytes = frame.getBytes(StandardCharsets.UTF_8);
    return socket.tryRaw(TestSocket.frame(true, TestSocket.TEXT, bytes));
  }

  private static TestSocket registered(JarNode node, ProofKeys keys) throws IOException {
    String url = node.output().replaceAll("(?s).*demos-l2ps=ws://127\\.0\\.0\\.1:(\\d+).*", "$1");
    TestSocket socket = TestSocket.connect(Integer.parseInt(url));
    long now = System.currentTimeMillis();
    byte[] text = ("register:" + address(keys) + ":" + now).getBytes(StandardCharsets.UTF_8);
    String proof = HexFormat.of().formatHex(keys.signing(ProofAlgorithm.ED25519).sign(text));
    JsonObject payload =
        new JsonObject().put("publicKey", address(keys)).put("l2psUid", "one").put("proof", proof);
    socket.send(
        new JsonObject()
            .put("type", "register")
            .put("payload", payload)
            .put("timestamp", now)
            .encode());
    assertThat(new JsonObject(socket.read()).getString("type")).isEqualTo("registered");
    return socket;
  }

  private static String address(ProofKeys keys) {
    return HexFormat.of().formatHex(keys.signing(ProofAlgorithm.ED25519).publicKey());
  }

  private static ProofKeys keys(int number) {
    byte[] master = new byte[128];
    Arrays.fill(master, (byte) number);
    return ProofKeys.fromMaster(master);
  }
}
