package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli.Result;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.config.NodeFiles;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// `parley save-keys`, and a new server from those keys.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class LostServerTest {

  @TempDir private Path directory;

  private TestNetwork network;
  private String server;
  private String backups;
  private String keys;

  @BeforeEach
  void found(Vertx vertx) {
    network = TestNetwork.found(vertx, directory);
    server = network.data("first").toString();
    backups = directory.resolve("backups").toString();
    keys = directory.resolve("keys.txt").toString();
  }

  @AfterEach
  void stop() {
    network.close();
  }

  @Test
  void with_the_keys_and_a_node_at_home_a_new_server_takes_over() throws IOException {
    network.addPerson(Role.ADMIN);
    network.addNode("home");
    network.converged();
    saveKeys();
    Parley lost = network.first();
    int port = TestNetwork.url(lost).getPort();
    network.stop("first");

    assertThat(succeeds("restore", "--keys", keys, "--data", data("new")))
        .contains("ask everybody to open Parley once");
    Parley next =
        network.start(
            "new", options -> options.withHttp(options.http().listenOn("127.0.0.1", port)));

    assertThat(next.peerId()).isEqualTo(lost.peerId());
    awaitDoctor("new", "one admin", "was last in sync", "root key was saved");
    assertThat(succeeds("network", "invite", "--data", data("new"))).contains("#join=");
  }

  @Test
  void a_backup_has_the_root_key_only_until_that_is_saved() throws IOException {
    Result looked = new InProcessCli().typing().input("no\n").run("save-keys", "--data", server);
    assertThat(looked.out()).contains("Root key:");
    assertThat(backUp().resolve("root.key")).exists();
    awaitDoctor(
        "first", fact("warning", "The root key, which controls this network, has no safe copy."));

    saveKeys();
    Path second = backUp();
    String root = Files.readString(Path.of(server, "root.key")).strip();
    try (Stream<Path> files = Files.walk(second)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain(root);
      }
    }

    succeeds("restore", "--from", backups, "--keys", keys, "--data", data("whole"));
    assertThat(network.data("whole").resolve("root.key")).hasContent(root);
    assertThat(succeeds("restore", "--from", backups, "--data", data("later")))
        .contains("no root key");
    succeeds("restore", "--keys", keys, "--data", data("later"));
    assertThat(network.data("later").resolve("root.key")).hasContent(root);
  }

  @Test
  void a_backup_gives_no_operator_access_to_the_running_node() {
    String url = TestNetwork.url(network.first()).toString();
    Path stolen = backUp();

    assertThat(stolen.resolve("node.key")).exists();
    assertThat(fails("stats", "--data", stolen.toString(), "--node", url)).contains("is private");
    succeeds("stats", "--data", server, "--node", url);
  }

  @Test
  void mismatched_keys_change_nothing(Vertx vertx) throws IOException {
    saveKeys();
    try (TestNetwork other = TestNetwork.found(vertx, directory.resolve("other"))) {
      String stranger = other.data("first").toString();
      succeeds("backup", "--data", stranger, "--to", backups);

      assertThat(fails("restore", "--keys", keys, "--data", stranger)).contains("another network");
      assertThat(fails("restore", "--keys", keys, "--from", backups, "--data", data("new")))
          .contains("of another node");
    }
    Files.writeString(Path.of(server, "root.key"), "01".repeat(32));
    assertThat(fails("save-keys", "--data", server)).contains("not the root key");
    Files.writeString(Path.of(keys), "Node key: one two");
    assertThat(fails("restore", "--keys", keys, "--data", data("new"))).contains("Node key:");
    assertThat(network.data("new")).doesNotExist();
  }

  @Test
  void the_keys_of_another_node_bring_the_root_key_but_do_not_count_as_saved() throws IOException {
    network.addNode("home");
    saveKeys();
    assertThat(new InProcessCli().run("restore", "--keys", keys, "--data", data("home")).err())
        .contains("another node");
    awaitDoctor(
        "home", fact("warning", "The root key, which controls this network, has no safe copy."));
  }

  @Test
  void a_failed_restore_does_not_let_a_waiting_server_found_a_network() throws IOException {
    Files.writeString(backUp().resolve("network.json"), "damaged");
    Files.createDirectories(network.data("new").resolve("restoring"));

    assertThat(fails("restore", "--from", backups, "--data", data("new"))).contains("damaged");
    assertThat(NodeFiles.hasUnfinishedRestore(network.data("new"))).isTrue();
  }

  @Test
  void a_copy_counts_only_when_it_is_reported() {
    assertThat(fails("backup", "--copied", directory.toString(), "--data", server))
        .contains("no backup");
    backUp();
    awaitDoctor("first", fact("warning", "The backups are only on this machine"));
    succeeds("backup", "--copied", backups, "--data", server);
    awaitDoctor("first", fact("ok", "The last backup on another disk"));
  }

  @Test
  void a_restart_does_not_hide_when_a_lost_node_last_held_everything() {
    network.addNode("home");
    awaitDoctor("first", "was last in sync");
    network.stop("home");
    network.stop("first");

    network.start("first");

    awaitDoctor("first", "was last in sync");
  }

  private void saveKeys() throws IOException {
    Files.writeString(Path.of(keys), succeeds("save-keys", "--data", server));
  }

  private Path backUp() {
    String json = succeeds("backup", "--data", server, "--to", backups, "--json");
    return Path.of(backups, new JsonObject(json).getString("backup"), "data");
  }

  private static String fact(String risk, String text) {
    return "\"risk\":\"" + risk + "\",\"text\":\"" + text;
  }

  private void awaitDoctor(String node, String... texts) {
    await()
        .untilAsserted(() ->
            assertThat(
                    new InProcessCli()
                        .run("doctor", "--data", data(node), "--json")
                        .out()
                        .replaceAll("\\s+", " "))
                .contains(texts));
  }

  private String data(String node) {
    return network.data(node).toString();
  }

  private static String succeeds(String... words) {
    Result result = new InProcessCli().run(words);
    assertThat(result.code()).as(result.out() + result.err()).isZero();
    return result.out();
  }

  private static String fails(String... words) {
    Result result = new InProcessCli().run(words);
    assertThat(result.code()).as(result.out() + result.err()).isOne();
    return result.err();
  }
}
