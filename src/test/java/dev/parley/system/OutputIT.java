package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.SystemMessages;
import dev.parley.cli.InProcessCli;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A command whose output is lost has failed: it says so, and ends.
@Tag("slow")
@Order(2)
class OutputIT {

  private static final Map<String, String> PASSPHRASE = Map.of("PARLEY_PASSPHRASE", "x");

  @TempDir private static Path directory;

  private static JarNode node;
  private static String url;
  private static String bob;

  @BeforeAll
  static void two_users_of_a_node() throws Exception {
    node = JarNode.start(directory.resolve("data"), Map.of());
    url = node.url().toString();
    InProcessCli.newKey(directory.resolve("alice.json"), PASSPHRASE);
    bob = InProcessCli.newKey(directory.resolve("bob.json"), PASSPHRASE);
    prepare("demos keys new --keys HERE/seed");
    // It publishes a key too, without which nothing is sent to Bob.
    prepare("chat name Bob --node URL --key HERE/bob.json");
    prepare("chat name Alice --node URL --key HERE/alice.json");
    prepare("chat send BOB hello --node URL --key HERE/alice.json");
  }

  @AfterAll
  static void stop() throws IOException {
    node.close();
  }

  private static String[] words(String command) throws IOException {
    String filled = command.replace("URL", url).replace("BOB", bob);
    return Stream.of(filled.split(" "))
        .map(word -> word.replace("HERE", directory.toString()))
        .toArray(String[]::new);
  }

  private static InProcessCli shell() {
    return new InProcessCli().environment(PASSPHRASE);
  }

  private static void prepare(String command) throws IOException {
    assertThat(shell().run(words(command)).code()).isZero();
  }

  private static Process start(String command, ProcessBuilder.Redirect out) throws IOException {
    return Jar.process(directory, PASSPHRASE, words(command)).redirectOutput(out).start();
  }

  private static int end(Process process) throws InterruptedException {
    try {
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).as("it ends").isTrue();
      return process.exitValue();
    } finally {
      process.destroyForcibly();
    }
  }

  private static void assertFullDisk(int code, List<String> errors) {
    assertThat(code).isEqualTo(1);
    assertThat(errors)
        .filteredOn(line -> line.startsWith("parley"))
        .hasSize(1)
        .allMatch(line -> line.endsWith(SystemMessages.diskFull()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "version",
        "key new --light --key HERE/new.json",
        "key show --key HERE/alice.json",
        "key export --key HERE/alice.json",
        "key export --private-key --key HERE/alice.json",
        "key import --light --key HERE/imported.json",
        "demos keys new --keys HERE/another",
        "demos keys show --keys HERE/seed",
        "chat send BOB hello --node URL --key HERE/alice.json",
        "chat read BOB --node URL --key HERE/alice.json",
        "chat inbox --node URL --key HERE/alice.json",
        "chat mark BOB --node URL --key HERE/alice.json",
        "chat group create Title --node URL --key HERE/alice.json",
        "chat name --node URL --key HERE/alice.json",
        "stats --data HERE/data",
        "stats --node URL",
        "verify --data HERE/data"
      })
  void a_full_disk_fails_every_short_command(String command) throws Exception {
    InProcessCli.Result result =
        shell().input("ab".repeat(32) + "\n").runInto(SystemMessages.fullDevice(), words(command));

    assertFullDisk(result.code(), result.err().lines().toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--help",
        "chat send --help",
        "chat inbox --node URL --key alice.json",
        "chat events --node URL --key alice.json",
        "chat --node URL --key alice.json",
        "stats --node URL --watch",
        "listen 0"
      })
  void a_full_disk_ends_the_process(String command) throws Exception {
    Process process = start(command, ProcessBuilder.Redirect.to(SystemMessages.fullDevice()));
    try (BufferedReader errors = process.errorReader()) {
      process.outputWriter().write("ab".repeat(32) + "\n");
      process.outputWriter().close();
      List<String> lines = errors.lines().toList();

      assertFullDisk(end(process), lines);
    }
  }

  @Test
  void a_new_key_is_not_saved_if_its_recovery_words_cannot_be_printed() throws Exception {
    shell().runInto(SystemMessages.fullDevice(), words("key new --light --key HERE/unseen.json"));

    assertThat(directory.resolve("unseen.json")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"stats --node URL --watch 1", "stats --node URL --watch 1 --json"})
  void a_command_ends_when_its_output_pipe_is_closed(String command) throws Exception {
    Path errors = Files.createTempFile(directory, "watch", ".err");
    Process process =
        Jar.process(directory, PASSPHRASE, words(command)).redirectError(errors.toFile()).start();
    try (BufferedReader out = process.inputReader()) {
      assertThat(out.readLine()).isNotEmpty();
    }

    assertThat(end(process)).isEqualTo(1);
    assertThat(errors).isEmptyFile();
  }

  @Test
  void a_node_keeps_running_if_its_ready_line_cannot_be_written() throws Exception {
    Path log = directory.resolve("node.log");
    Process running =
        Jar.process(directory, PASSPHRASE, "node", "--http", "127.0.0.1:0", "--data", "third")
            .redirectOutput(SystemMessages.fullDevice())
            .redirectError(log.toFile())
            .start();
    try {
      await().until(() -> Files.readString(log).contains("the node runs, but"));
      assertThat(running.isAlive()).isTrue();
      running.destroy();
      assertThat(end(running)).isZero();
    } finally {
      running.destroyForcibly();
    }
  }
}
