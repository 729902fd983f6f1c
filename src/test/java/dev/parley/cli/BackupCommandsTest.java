package dev.parley.cli;

import static dev.parley.Wait.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.WriteConcern;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.config.BackupOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.StoreInspection;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.system.fixtures.ContinuousWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// `parley backup` and `parley restore`, with real nodes.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class BackupCommandsTest {

  @TempDir private Path directory;

  private String data;
  private String backups;
  private Path restored;

  @BeforeEach
  void name() {
    data = directory.resolve("first").toString();
    backups = directory.resolve("backups").toString();
    restored = directory.resolve("restored");
  }

  private static String succeeds(String... words) {
    Result result = new InProcessCli().run(words);
    assertThat(result.code()).as(result.out() + result.err()).isZero();
    return result.out();
  }

  private static String fails(int code, String... words) {
    Result result = new InProcessCli().run(words);
    assertThat(result.code()).as(result.out() + result.err()).isEqualTo(code);
    return result.out() + result.err();
  }

  @Test
  void a_backup_under_load_has_all_that_was_acknowledged_before(Vertx vertx) throws Exception {
    Parley node = await(Parley.create(vertx, TestNetwork.options(Path.of(data))));
    CountDownLatch enough = new CountDownLatch(200);
    ContinuousWriter writing = new ContinuousWriter(vertx, WriteConcern.COMMITTED, 2_000, enough);
    writing.pauses(Duration.ofMillis(150));
    Future<Void> load = writing.until(TestNetwork.url(node));
    await().until(() -> enough.getCount() == 0);
    List<Hash> before = writing.storedOn(TestNetwork.url(node));

    succeeds("backup", "--data", data, "--to", backups);

    writing.enough();
    await(load);
    assertThat(writing.ended()).isNull();
    await(node.close());
    succeeds("restore", "--from", backups, "--data", restored.toString());
    succeeds("verify", "--data", restored.toString(), "--signatures");
    Parley again = await(Parley.create(vertx, TestNetwork.options(restored)));
    assertThat(again.peerId()).isEqualTo(node.peerId());
    assertThat(writing.storedOn(TestNetwork.url(again))).containsAll(before);
    await(again.close());
  }

  @Test
  void a_private_network_comes_back_and_a_damaged_backup_is_refused(Vertx vertx)
      throws IOException {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      network.addPerson(Role.MEMBER);
      assertThat(fails(1, "doctor", "--data", data)).contains("! There is no backup.");
      assertThat(succeeds("backup", "--data", data, "--to", backups)).contains("0001_");
      await().until(() -> fails(1, "doctor", "--data", data).contains("only on this machine"));
      assertThat(fails(1, "restore", "--from", backups, "--data", data)).contains("is not empty");
      network.stop("first");
      String second =
          new JsonObject(succeeds("backup", "--data", data, "--to", backups, "--json"))
              .getString("backup");
      assertThat(succeeds("restore", "--from", backups, "--check").lines()).hasSize(2);

      Files.writeString(Path.of(backups, second, "data", "root.key"), "damaged");
      assertThat(fails(1, "restore", "--from", backups, "--data", restored.toString()))
          .contains(second + " is damaged: data/root.key", "Nothing was restored");
      assertThat(fails(1, "restore", "--from", backups, "--check")).contains("ok", "root.key");
      assertThat(
              succeeds(
                  "restore", "--from", backups, "--backup", "1", "--data", restored.toString()))
          .contains("a removed person may be in again");

      assertThat(StoreInspection.of(NodeOptions.storeIn(restored)).roots())
          .isEqualTo(StoreInspection.of(NodeOptions.storeIn(Path.of(data))).roots());
      assertThat(restored.resolve("root.key")).hasSameBinaryContentAs(Path.of(data, "root.key"));
      assertThat(network.roster(network.start("restored")).members()).hasSize(2);
      assertThat(fails(1, "doctor", "--data", restored.toString())).contains("was restored");
      Files.setLastModifiedTime(
          restored.resolve("restored-from"),
          FileTime.from(Instant.now().minus(Duration.ofDays(8))));
      await()
          .until(() -> !fails(1, "doctor", "--data", restored.toString()).contains("was restored"));
    }
  }

  @Test
  void doctor_reports_a_failing_schedule_until_its_directory_is_there(Vertx vertx)
      throws IOException {
    BackupOptions often = new BackupOptions(Path.of(backups), Duration.ofMillis(300), 2);
    Parley node = await(Parley.create(vertx, TestNetwork.options(Path.of(data)).withBackup(often)));
    await()
        .untilAsserted(() ->
            assertThat(fails(1, "doctor", "--data", data))
                .contains("The scheduled backup has failed", backups));
    try (var health = TestNetwork.url(node).resolve("/health/ready").toURL().openStream()) {
      assertThat(new String(health.readAllBytes(), UTF_8))
          .contains("backup_failed")
          .doesNotContain(backups);
    }

    Files.createDirectory(Path.of(backups));

    await()
        .untilAsserted(() ->
            assertThat(succeeds("doctor", "--data", data, "--json"))
                .contains("The last backup was made"));
    await(node.close());
    succeeds("restore", "--from", backups, "--check");
  }

  @Test
  void among_backups_of_different_nodes_only_a_named_one_is_restored(Vertx vertx)
      throws IOException {
    String other = directory.resolve("other").toString();
    Path elsewhere = directory.resolve("elsewhere");
    String wanted = backUpNewNode(vertx, data, backups);
    String stray = backUpNewNode(vertx, other, elsewhere.toString());
    String renamed = stray.replace("_20", "_21");
    Files.move(elsewhere.resolve(stray), Path.of(backups, renamed));
    String to = restored.toString();

    assertThat(fails(1, "restore", "--from", backups, "--data", to))
        .contains("different nodes", wanted, renamed);
    fails(1, "restore", "--from", backups, "--backup", "1", "--data", to);
    succeeds("restore", "--from", backups, "--backup", wanted, "--data", to);

    assertThat(restored.resolve("node.key")).hasSameBinaryContentAs(Path.of(data, "node.key"));
    assertThat(fails(1, "doctor", "--data", to)).contains("not running, or is still starting");
    assertThat(fails(1, "doctor", "--data", to, "--node", "http://127.0.0.1:1"))
        .contains("connection refused", "journalctl");
  }

  @Test
  void the_settings_are_enough_for_a_backup(Vertx vertx) throws IOException {
    Path key = directory.resolve("own.key");
    await(await(Parley.create(vertx, TestNetwork.options(Path.of(data)).withKeyFile(key))).close());
    InProcessCli server =
        withSettings("[node]\nkey_file = '%s'\n[backup]\ndirectory = '%s'\nkeep = 1", key, backups);

    assertThat(server.run("backup").err()).contains("mount its disk");
    assertThat(Path.of(backups)).doesNotExist();
    Files.createDirectory(Path.of(backups));
    assertThat(server.run("backup").out()).contains("Made and verified " + backups);
    assertThat(server.run("backup").out()).contains("Deleted the old backup 0001_");

    succeeds("restore", "--from", backups, "--data", restored.toString());
    assertThat(restored.resolve("node.key")).hasSameBinaryContentAs(key);
    Result ofCopy = server.run("backup", "--data", restored.toString());
    assertThat(ofCopy.code()).isEqualTo(2);
    assertThat(ofCopy.err()).contains("--to");
  }

  @Test
  void a_broken_file_of_settings_stops_no_backup_and_no_restore(Vertx vertx) throws IOException {
    await(await(Parley.create(vertx, TestNetwork.options(Path.of(data)))).close());
    InProcessCli server = withSettings("[backup");

    Result backup = server.run("backup", "--to", backups);

    assertThat(backup.code()).as(backup.err()).isZero();
    assertThat(backup.err()).containsOnlyOnce("the settings have a mistake");
    assertThat(server.run("restore", "--from", backups, "--data", restored.toString()).code())
        .isZero();
  }

  /// A shell with the variables that the Debian package sets.
  private InProcessCli withSettings(String toml, Object... values) throws IOException {
    Path file =
        Files.writeString(directory.resolve("node.toml"), String.format(Locale.ROOT, toml, values));
    return new InProcessCli()
        .environment("PARLEY_CONFIG", file.toString())
        .environment("PARLEY_DATA", data);
  }

  private static String backUpNewNode(Vertx vertx, String data, String to) {
    await(await(Parley.create(vertx, TestNetwork.options(Path.of(data)))).close());
    return new JsonObject(succeeds("backup", "--data", data, "--to", to, "--json"))
        .getString("backup");
  }

  @Test
  void mistakes_are_explained_and_create_nothing() {
    assertThat(fails(1, "backup", "--data", data, "--to", backups)).contains("no data directory");
    assertThat(fails(1, "backup", "--data", directory.toString(), "--to", backups))
        .contains("node.key_file");
    assertThat(fails(2, "backup", "--to", backups, "--keep", "0")).contains("--keep");
    assertThat(fails(1, "restore", "--from", backups, "--list")).contains("no directory");
    assertThat(fails(1, "restore", "--from", directory.toString(), "--data", data))
        .contains("no backups");
    fails(2, "restore", "--data", data);
    assertThat(directory).isEmptyDirectory();
  }
}
