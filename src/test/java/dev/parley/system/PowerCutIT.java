package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.cli.KeyFiles;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.WriteConcern;
import dev.parley.client.network.LinkClient;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.NodeId;
import dev.parley.system.fixtures.ContinuousWriter;
import dev.parley.system.fixtures.DataDirectoryChecks;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.LoopDisk;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a node or a command has reported as saved survives a power cut on a real ext4.
@Tag("release")
class PowerCutIT {

  private static final int CUTS_UNDER_LOAD = 6;
  private static final int MESSAGES_PER_CUT = 400;
  private static final Map<String, String> PASSPHRASE = Map.of("PARLEY_PASSPHRASE", "try");

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final ContinuousWriter writer =
      new ContinuousWriter(vertx, WriteConcern.COMMITTED, 200, new CountDownLatch(1));
  private LoopDisk disk;
  private Path data;

  @BeforeEach
  void mount() throws Exception {
    disk = new LoopDisk(directory);
    data = disk.resolve("data");
  }

  @AfterEach
  void unmount() throws Exception {
    await(vertx.close());
    disk.unmount();
  }

  @Test
  void a_network_that_was_just_founded_keeps_its_identity() throws Exception {
    NodeId id;
    Bytes network;
    String rootKey;
    try (JarNode node = JarNode.in(directory, Map.of(), "--data", data.toString(), "--private")) {
      network = node.firstLink().lead();
      id = node.id();
      rootKey = Files.readString(data.resolve("root.key"));
      cutPower(node);
    }

    try (JarNode node = JarNode.start(data, Map.of())) {
      JoinLink link = node.firstLink();
      assertThat(link.lead()).isEqualTo(network);
      assertThat(node.id()).isEqualTo(id);
      assertThat(data.resolve("root.key")).hasContent(rootKey);
      ParleyClientImpl ada =
          ParleyClientImpl.create(vertx, ClientOptions.of(node.url(), SigningKey.random()));
      await(LinkClient.of(ada).join(link));
      assertThat(await(ada.requests().get("/network", json -> json)).getString("role"))
          .isEqualTo("admin");
    }
  }

  @Test
  void committed_messages_survive_cuts_under_load() throws Exception {
    for (int cut = 1; cut <= CUTS_UNDER_LOAD; cut++) {
      try (JarNode node = JarNode.start(data, JarNode.UNLIMITED)) {
        int enough = writer.count() + MESSAGES_PER_CUT;
        Future<Void> writing = writer.until(node.url());
        await().atMost(Wait.LONG).until(() -> writer.count() >= enough);
        cutPower(node);
        await(writing, Wait.LONG);
      }
    }

    requireAllMessagesIn(data);
    System.out.println(CUTS_UNDER_LOAD + " cuts, and " + writer.count() + " committed messages");
  }

  /// By default, pieces are fsynced shortly after their acknowledgement.
  @ParameterizedTest
  @CsvSource({"interval, 2000", "always, 0"})
  void a_sent_file_survives(String durability, long delayMs) throws Exception {
    Map<String, String> settings = Map.of("PARLEY_STORE_DURABILITY", durability);
    String ada = KeyFiles.create(directory.resolve("ada.json").toString(), "try");
    String ben = KeyFiles.create(directory.resolve("ben.json").toString(), "try");
    byte[] content = new byte[2_000_000];
    new Random(1).nextBytes(content);
    Path source = Files.write(directory.resolve("tides.bin"), content);
    try (JarNode node = JarNode.start(data, settings)) {
      chat(node, "ben.json", "inbox");
      chat(node, "ada.json", "send", ben, "--committed", "--file", source);
      Thread.sleep(delayMs);
      cutPower(node);
    }

    Path downloads = Files.createDirectory(directory.resolve("downloads"));
    try (JarNode node = JarNode.start(data, settings)) {
      chat(node, "ben.json", "save", ada, "--to", downloads);
    }
    assertThat(downloads.resolve("tides.bin")).hasBinaryContent(content);
  }

  @Test
  void a_finished_backup_and_a_finished_restore_survive() throws Exception {
    Path backups = disk.resolve("backups");
    Path restored = disk.resolve("restored");
    try (JarNode node = JarNode.start(data, JarNode.UNLIMITED)) {
      await(writer.until(node.url(), MESSAGES_PER_CUT), Wait.LONG);
      run("backup", "--data", data, "--to", backups);
      cutPower(node);
    }

    run("restore", "--from", backups, "--data", restored);
    disk.cutPower();

    assertThat(writer.count()).isEqualTo(MESSAGES_PER_CUT);
    assertThat(restored.resolve("node.key")).hasSameBinaryContentAs(data.resolve("node.key"));
    requireAllMessagesIn(restored);
  }

  @Test
  void a_new_key_file_survives() throws Exception {
    Path file = disk.resolve("keys").resolve("ada.json");
    run("key", "new", "--light", "--key", file);
    String written = Files.readString(file);

    disk.cutPower();

    assertThat(file).hasContent(written);
  }

  private void cutPower(JarNode node) throws Exception {
    node.kill();
    disk.cutPower();
  }

  private void requireAllMessagesIn(Path dataDirectory) throws Exception {
    try (JarNode node = JarNode.start(dataDirectory, JarNode.UNLIMITED)) {
      writer.requireAllOn(node.url());
      assertThat(node.terminate()).isZero();
    }
    DataDirectoryChecks.assertSound(dataDirectory);
  }

  private void chat(JarNode node, String key, Object... words) throws Exception {
    run(
        Stream.concat(Stream.of("chat", "--key", key, "--node", node.url()), Stream.of(words))
            .toArray());
  }

  private void run(Object... words) throws Exception {
    String[] line = Stream.of(words).map(Object::toString).toArray(String[]::new);
    Jar.Result result = Jar.run(directory, PASSPHRASE, line);
    assertThat(result.code()).as(result.err()).isZero();
  }
}
