package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.Programs;
import dev.parley.cli.InProcessCli;
import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadRun;
import dev.parley.client.WriteConcern;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.Jar.Result;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.SmallFileSystem;
import dev.parley.system.fixtures.UnpackedRocksDb;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Native libraries need a directory with room, from which programs may be executed.
@Tag("slow")
@Order(2)
class TemporaryDirectoryIT {

  @TempDir private Path directory;

  private Path mounted;

  @AfterEach
  void unmount() throws InterruptedException {
    if (mounted != null) {
      SmallFileSystem.remove(mounted);
    }
  }

  private Path mount(String options) throws IOException, InterruptedException {
    Path tmp = Files.createDirectory(directory.resolve("tmp"));
    assumeTrue(
        SmallFileSystem.tmpfs(tmp, options), "needs Linux and the right to mount, as root has it");
    mounted = tmp;
    return tmp;
  }

  private static Map<String, String> temporary(Path path) {
    return Map.of("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + path, UnpackedRocksDb.VARIABLE, "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"noexec", "size=1m", "ro"})
  void a_node_starts_without_a_temporary_directory_that_can_be_used(String options)
      throws Exception {
    Path data = directory.resolve("data");
    try (JarNode node = JarNode.start(data, temporary(mount(options)))) {
      assertThat(node.log()).doesNotContain("signatures by BouncyCastle");
      assertThat(node.terminate()).isZero();
    }
    assertThat(mounted).isEmptyDirectory();
    assertThat(data).isDirectoryNotContaining("glob:**parley-native*");
  }

  @Test
  void zstd_is_available_if_the_temporary_directory_is_noexec() throws Exception {
    Map<String, String> environment = new HashMap<>(JarNode.UNLIMITED);
    environment.putAll(temporary(mount("noexec")));
    try (JarNode node = JarNode.start(directory.resolve("data"), environment)) {
      LoadPlan plan = Benchmarks.plan(LoadPlan.Mode.READS, WriteConcern.ACCEPTED, 2, 4, "zstd");
      LoadRun load = Benchmarks.load(plan, node.url(), node);
      load.prefill();

      Benchmarks.requests(load, 10, 1);

      Path libraries = Path.of("/proc", String.valueOf(node.pid()), "maps");
      await().untilAsserted(() -> assertThat(libraries).content().contains("libzstd-jni"));
    }
  }

  @Test
  void a_command_prints_no_linkage_error_if_the_temporary_directory_is_noexec() throws Exception {
    Path data = directory.resolve("data");
    Map<String, String> environment = temporary(mount("noexec"));
    try (JarNode node = JarNode.start(data, environment)) {
      Result result =
          Jar.run(directory, environment, "doctor", "--no-relay-check", "--data", data.toString());

      assertThat(result.out()).isNotEmpty();
      assertThat(result.err()).doesNotContain("UnsatisfiedLinkError");
      assertThat(node.terminate()).isZero();
    }
  }

  @Test
  void a_node_starts_if_its_temporary_directory_does_not_exist() throws Exception {
    Path data = directory.resolve("data");
    try (JarNode node = JarNode.start(data, temporary(directory.resolve("missing")))) {
      assertThat(node.log()).doesNotContain("signatures by BouncyCastle");
      assertThat(node.terminate()).isZero();
    }
    assertThat(data).isDirectoryNotContaining("glob:**parley-native*");
  }

  @Test
  void the_start_fails_with_one_line_if_no_directory_allows_execution() throws Exception {
    Path tmp = mount("noexec");
    String data = tmp.resolve("data").toString();

    Result result =
        Jar.run(directory, temporary(tmp), "node", "--http", "127.0.0.1:0", "--data", data);

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err().lines().filter(line -> line.startsWith("parley")))
        .hasSize(1)
        .allSatisfy(line -> assertThat(line).contains("mounted noexec", "-Djava.io.tmpdir="));
    assertThat(result.err()).doesNotContain("\tat ");
  }

  @Test
  void a_node_starts_and_is_repaired_where_its_mount_point_is_not_listed() throws Exception {
    List<String> hidden = SmallFileSystem.hiddenFromProcess();
    assumeFalse(hidden.isEmpty(), "needs Linux and the right to mount, as root has it");
    ProcessBuilder starting =
        Jar.process(directory, temporary(directory), "node", "--http", "127.0.0.1:0");
    starting.command().addAll(0, hidden);

    try (JarNode node = new JarNode(starting)) {
      assertThat(node.terminate()).isZero();
      assertThat(node.log()).doesNotContain("free disk space");
    }
    Files.delete(directory.resolve("data/db/CURRENT"));
    ProcessBuilder repair = Jar.process(directory, Map.of(), "repair");
    repair.command().addAll(0, hidden);
    Programs.run(repair);
    assertThat(directory.resolve("data/db/CURRENT")).exists();
  }

  @Test
  void a_database_that_is_a_mount_point_is_not_repaired() throws Exception {
    mounted = Files.createDirectory(directory.resolve("db"));
    assumeTrue(
        SmallFileSystem.tmpfs(mounted, "size=64m"),
        "needs Linux and the right to mount, as root has it");
    Store.open(StoreOptions.at(mounted), InstantSource.system()).close();
    Files.delete(mounted.resolve("CURRENT"));

    InProcessCli.Result result = new InProcessCli().run("repair", "--data", directory.toString());

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err()).contains("is a mount point");
  }

  @Test
  void a_killed_node_leaves_no_native_library_behind() throws Exception {
    Path tmp = Files.createDirectory(directory.resolve("tmp"));
    try (JarNode node = JarNode.start(directory.resolve("data"), temporary(tmp))) {
      node.kill();
    }

    assertThat(tmp).isDirectoryNotContaining("glob:**parley-native*");
  }

  @Test
  void the_heap_that_an_error_suggests_is_enough_for_a_new_key() throws Exception {
    Process failing = newKeyWith("-Xmx200m").redirectErrorStream(true).start();
    String error =
        new String(failing.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    assertThat(failing.waitFor()).isEqualTo(1);
    assertThat(error).contains("the Java heap is too small");

    Programs.run(newKeyWith(error.substring(error.lastIndexOf("-Xmx"))));
  }

  private ProcessBuilder newKeyWith(String heap) {
    Map<String, String> passphrase = Map.of("PARLEY_PASSPHRASE", "x");
    return Jar.withFlags(List.of(heap), directory, passphrase, "key", "new", "--key", "key.json");
  }

  @Test
  void a_heap_that_is_too_small_gives_a_one_line_error() throws Exception {
    String[] command = {"node", "--http", "127.0.0.1:0", "--data", "data"};
    ProcessBuilder starting = Jar.withFlags(List.of("-Xmx7m"), directory, Map.of(), command);
    Process process = starting.redirectErrorStream(true).start();
    try {
      assertThat(process.inputReader().lines().filter(line -> !line.startsWith("20")))
          .containsExactly(
              "parley: the Java heap is too small: raise it, for instance with -Xmx512m");
      assertThat(process.waitFor()).isEqualTo(1);
    } finally {
      process.destroyForcibly();
    }
  }
}
