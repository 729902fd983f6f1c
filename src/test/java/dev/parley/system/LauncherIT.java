package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.FreePort;
import dev.parley.NeedsLinux;
import dev.parley.cli.InProcessCli;
import dev.parley.client.ClientTestNode;
import dev.parley.node.store.db.OpenFiles;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.SmallFileSystem;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The shell script in front of the jar.
@Tag("slow")
@Order(2)
class LauncherIT {

  /// The programs that the launcher may use, with a pattern of options that GNU, BSD and BusyBox
  /// share.
  private static final Map<String, String> PORTABLE_OPTIONS =
      Map.ofEntries(
          Map.entry("awk", "[Fv]"),
          Map.entry("cksum", ""),
          Map.entry("date", "u"),
          Map.entry("find", "name|prune|perm|o\\+w|mmin|exec|rf"),
          Map.entry("grep", "[Eeqx]+|XX:.*"),
          Map.entry("locale", ""),
          Map.entry("ls", "[dilLnt]+"),
          Map.entry("mkdir", "p"),
          Map.entry("mv", "f"),
          Map.entry("od", "[ANt].*"),
          Map.entry("readlink", "f"),
          Map.entry("rm", "[fr]+"),
          Map.entry("sed", "[En]"),
          Map.entry("tail", "n"),
          Map.entry("uname", "s"));

  @TempDir private Path directory;

  private Path launcher;
  private Path cache;

  @BeforeEach
  void build() throws Exception {
    launcher = directory.resolve("a launcher");
    cache = directory.resolve("cache");
    // Another process writes the file. If this JVM did, the child process of a concurrent test
    // could inherit the open file, and Linux would refuse to execute it (ETXTBSY).
    String jar = System.getProperty("parley.jar", "target/parley.jar");
    String script = "cat src/main/sh/parley \"$1\" >\"$0\"";
    assertThat(new ProcessBuilder("sh", "-c", script, launcher.toString(), jar).start().waitFor())
        .isZero();
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    // At a low priority, the archiving would be starved by the tests that run in parallel.
    replaceNice("");
  }

  /// Replaces `nice`, under which the launcher archives, by a script with this first line.
  private void replaceNice(String line) throws IOException {
    Path nice = Files.createDirectories(directory.resolve("bin")).resolve("nice");
    Files.writeString(nice, String.format(Locale.ROOT, "#!/bin/sh\n%s\nexec \"$@\"\n", line));
    assertThat(nice.toFile().setExecutable(true)).isTrue();
  }

  private String run(Map<String, String> environment, String... words) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(launcher.toString());
    builder.command().addAll(List.of(words));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("XDG_CACHE_HOME", cache.toString());
    builder.environment().put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
    builder.environment().remove("JAVA_OPTS");
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return process.waitFor() + " " + output;
  }

  @AfterEach
  void awaitBackgroundArchiving() throws IOException {
    if (Files.isDirectory(cache.resolve("parley"))) {
      for (Path one : caches()) {
        await().until(() -> Files.notExists(one.resolve("new-archive")));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"16, 4g, 16, 10000", "2, 1950m, 2, 10000", "16, 512m, 2, 1000"})
  void a_node_is_sized_for_its_machine(int cores, String memory, int verticles, int streams)
      throws Exception {
    Map<String, String> environment =
        Map.of(
            "JAVA_OPTS",
            String.format(Locale.ROOT, "-XX:ActiveProcessorCount=%d -XX:MaxRAM=%s", cores, memory),
            "PARLEY_LOG_LEVEL",
            "debug",
            "XDG_CACHE_HOME",
            cache.toString(),
            "PARLEY_HTTP_PORT",
            "0",
            "PARLEY_DOMAIN",
            "localhost",
            "PARLEY_HTTPS_PORT",
            String.valueOf(FreePort.next()),
            "PARLEY_HTTPS_REDIRECT_PORT",
            "0",
            "PARLEY_HTTPS_ACME_URL",
            "https://127.0.0.1:1/");
    try (JarNode node =
        new JarNode(Jar.process(directory, environment).command(launcher.toString(), "node"))) {
      Matcher line =
          Pattern.compile("capacity: cores=(\\d+) .* api_verticles=(\\d+) .* event_streams=(\\d+)")
              .matcher(node.log());

      assertThat(line.find()).as(node.log()).isTrue();
      assertThat(line.group(1)).asInt().isEqualTo(cores);
      assertThat(line.group(2)).asInt().isEqualTo(verticles);
      assumeTrue(OpenFiles.limit() >= 2L * streams, "ulimit -n is too low");
      assertThat(line.group(3)).asInt().isGreaterThanOrEqualTo(streams);
    }
  }

  @Test
  void the_defaults_of_all_servers_fit_into_the_smallest_heap() throws Exception {
    Map<String, String> environment =
        Map.of(
            "JAVA_OPTS",
            "-XX:MaxRAM=512m",
            "PARLEY_LOG_LEVEL",
            "debug",
            "XDG_CACHE_HOME",
            cache.toString(),
            "PARLEY_ROLES",
            "store,p2p,http,demos-signaling,demos-l2ps",
            "PARLEY_HTTP_PORT",
            "0",
            "PARLEY_DEMOS_SIGNALING_PORT",
            "0",
            "PARLEY_DEMOS_L2PS_PORT",
            "0",
            "PARLEY_DEMOS_L2PS_NETWORKS",
            "club");
    try (JarNode node =
        new JarNode(Jar.process(directory, environment).command(launcher.toString(), "node"))) {
      assertThat(node.log()).contains("heap=160MiB").doesNotContain("too small");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "JAVA_OPTS, -Xmx96m -XX:ActiveProcessorCount=16, 96",
    "JAVA_OPTS, -XX:MaxRAM=1g -Xms512m, 512",
    "JAVA_TOOL_OPTIONS, -Xmx300m -XX:+UseSerialGC, 300",
    "JAVA_TOOL_OPTIONS, -XX:MaxRAM=1g, 416",
    "JAVA_OPTS, -XX:MaxRAM=64g, 4096"
  })
  void the_memory_options_of_the_user_win(String variable, String options, long heapMib)
      throws Exception {
    Map<String, String> environment =
        Map.of(variable, options + " -XX:+PrintCommandLineFlags", "XDG_CACHE_HOME", "/dev/null");

    assertThat(run(environment, "node", "--unknown"))
        .startsWith("2 ")
        .contains("-XX:MaxHeapSize=" + (heapMib << 20));
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "bot"})
  void a_server_uses_g1_even_on_the_smallest_machine(String command) throws Exception {
    String options = "-XX:MaxRAM=512m -XX:ActiveProcessorCount=1 -XX:+PrintCommandLineFlags";
    Map<String, String> environment = Map.of("JAVA_OPTS", options, "XDG_CACHE_HOME", "/dev/null");

    assertThat(run(environment, command, "--unknown")).startsWith("2 ").contains("-XX:+UseG1GC");
  }

  @Test
  void a_command_ends_while_its_archive_is_still_being_written() throws Exception {
    Path release = directory.resolve("release");
    replaceNice(String.format(Locale.ROOT, "until [ -f '%s' ]; do sleep 0.1; done", release));
    try {
      assertThat(run(Map.of(), "chat", "--help")).startsWith("0 ");
      assertThat(run(Map.of(), "chat", "--help")).startsWith("0 ");
      assertThat(archives()).isEmpty();
    } finally {
      Files.createFile(release);
    }

    awaitBackgroundArchiving();
    assertThat(archives()).containsExactly("client.jsa");
  }

  private List<String> archives() throws IOException {
    try (var files = Files.list(ownCache())) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.contains(".jsa"))
          .toList();
    }
  }

  private List<Path> caches() throws IOException {
    try (var directories = Files.list(cache.resolve("parley"))) {
      return directories.toList();
    }
  }

  private Path ownCache() throws IOException {
    assertThat(caches()).hasSize(1);
    return caches().getFirst();
  }

  @Test
  void the_second_start_uses_the_archive_of_the_first() throws Exception {
    for (int start = 0; start < 3; start++) {
      assertThat(run(Map.of(), "--version")).startsWith("0 parley ").hasLineCount(1);
    }
    assertThat(archives()).containsExactly("version.jsa");
  }

  @Test
  void a_node_says_why_its_first_stop_is_slow() throws Exception {
    Map<String, String> environment = Map.of("XDG_CACHE_HOME", cache.toString());
    for (boolean isFirst : List.of(true, false)) {
      ProcessBuilder starting =
          new ProcessBuilder(
              launcher.toString(), "node", "--http=127.0.0.1:0", "--p2p=/ip4/127.0.0.1/tcp/0");
      starting.directory(directory.toFile()).environment().putAll(environment);
      try (JarNode node = new JarNode(starting)) {
        assertThat(node.terminate()).isZero();
        assertThat(node.log().contains("writing a class archive")).isEqualTo(isFirst);
      }
    }
  }

  @Test
  void it_uses_only_programs_and_options_that_bsd_has_too() throws Exception {
    Path calls = directory.resolve("calls");
    for (String program : PORTABLE_OPTIONS.keySet()) {
      Path spy = directory.resolve("bin").resolve(program);
      String script = "#!/bin/sh\necho \"%s $*\" >>'%s'\nPATH='%s' exec %1$s \"$@\"\n";
      Files.writeString(
          spy, String.format(Locale.ROOT, script, program, calls, System.getenv("PATH")));
      assertThat(spy.toFile().setExecutable(true)).isTrue();
    }
    // Any other program is not found, and the shell reports that.
    Map<String, String> environment = Map.of("PATH", directory.resolve("bin").toString());

    for (String command : List.of("--version", "--version", "--help")) {
      assertThat(run(environment, command)).startsWith("0 ").doesNotContain(launcher + ":");
    }
    assertThat(run(environment, "node", "--unknown")).startsWith("2 ").hasLineCount(1);
    awaitBackgroundArchiving();

    assertThat(archives()).contains("version.jsa", "client.jsa");
    assertThat(Files.readAllLines(calls))
        .allSatisfy(call -> {
          List<String> words = List.of(call.split(" "));
          assertThat(words)
              .filteredOn(word -> word.matches("--?[a-zA-Z].*"))
              .allMatch(
                  option -> option.matches("-(" + PORTABLE_OPTIONS.get(words.getFirst()) + ")"));
        });
  }

  @Test
  void a_passphrase_and_a_path_keep_their_letters_in_the_c_locale() throws Exception {
    String script =
        "export LC_ALL=%s PARLEY_KEEP_KEY=0 PARLEY_PASSPHRASE=%s; exec \"$0\" key %s --key \"$1/schlüssel.json\"";

    assertThat(inShell(String.format(Locale.ROOT, script, "C", "пароль", "new --light"))).isZero();

    assertThat(inShell(String.format(Locale.ROOT, script, "C.UTF-8", "пароль", "export"))).isZero();
    assertThat(inShell(String.format(Locale.ROOT, script, "C", "другой", "export"))).isOne();
  }

  @Test
  @NeedsLinux
  void without_the_launcher_a_passphrase_that_java_cannot_decode_is_refused() throws Exception {
    assertThat(
            inShell(
                "LC_ALL=C PARLEY_PASSPHRASE=пароль \"$JAVA_HOME/bin/java\" -jar \"$0\" key new --light --key \"$1/key.json\""))
        .isEqualTo(2);
    assertThat(directory.resolve("key.json")).doesNotExist();
  }

  /// Runs a script, with the launcher as $0 and the directory as $1. It is piped, since this JVM's
  /// charset is not UTF-8.
  private int inShell(String script) throws Exception {
    ProcessBuilder shell =
        new ProcessBuilder(
            "sh", "-c", "eval \"$(cat)\"", launcher.toString(), directory.toString());
    shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
    shell.environment().put("XDG_CACHE_HOME", "/dev/null");
    Process process =
        shell.redirectOutput(Redirect.DISCARD).redirectError(Redirect.DISCARD).start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(script.getBytes(StandardCharsets.UTF_8));
    }
    return process.waitFor();
  }

  @Test
  void the_cache_does_not_depend_on_the_language_or_the_time_zone() throws Exception {
    run(Map.of("TZ", "UTC", "LC_ALL", "C"), "--version");
    run(Map.of("TZ", "Asia/Tokyo"), "--version");

    assertThat(caches()).hasSize(1);
  }

  @Test
  void a_file_with_a_date_in_the_future_keeps_its_archive() throws Exception {
    Files.setLastModifiedTime(launcher, FileTime.from(Instant.now().plus(Duration.ofDays(1))));

    run(Map.of(), "--version");
    run(Map.of(), "--version");

    assertThat(archives()).containsExactly("version.jsa");
  }

  @Test
  @NeedsLinux
  void a_short_command_writes_its_archive_when_it_first_succeeds() throws Exception {
    Map<String, String> environment =
        new HashMap<>(Map.of("PARLEY_PASSPHRASE", "x", "PARLEY_KEEP_KEY", "0"));
    String key = directory.resolve("key.json").toString();
    try (ClientTestNode node = ClientTestNode.start(directory.resolve("data"))) {
      String[] inbox = {"chat", "--key", key, "--node", node.url().toString(), "inbox"};
      assertThat(run(environment, inbox)).startsWith("1 parley chat inbox: ");
      assertThat(archives()).isEmpty();

      InProcessCli.newKey(Path.of(key), environment);
      assertThat(run(environment, inbox)).startsWith("0 ");
      awaitBackgroundArchiving();
      assertThat(archives()).containsExactly("client.jsa");

      environment.put("JAVA_OPTS", "-Xlog:class+load");
      assertThat(run(environment, inbox))
          .startsWith("0 ")
          .contains("picocli.CommandLine source: shared objects file")
          .doesNotContain("ECDSASigner", "__dynamic_proxy__");
      assertThat(ownCache().resolve("libsecp256k1-jni.so")).isExecutable();
    }
  }

  @Test
  void the_help_does_not_start_the_logging_library() throws Exception {
    assertThat(run(Map.of("JAVA_OPTS", "-Xlog:class+load"), "--help"))
        .contains("dev.parley.cli.node.NodeCommand", "Run a node.")
        .doesNotContain("ch.qos.logback.classic.LoggerContext");
  }

  @Test
  void an_archive_that_was_not_finished_is_not_used() throws Exception {
    run(Map.of(), "--version");
    Path archive = ownCache().resolve(archives().getFirst());
    Files.delete(archive);
    Files.write(archive, new byte[4_096]);
    assertThat(run(Map.of(), "--version")).startsWith("0 parley ").hasLineCount(1);
    assertThat(archives()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--version", "--help"})
  void a_damaged_archive_costs_only_time(String command) throws Exception {
    run(Map.of(), command);
    awaitBackgroundArchiving();
    String expected = run(Map.of(), command);
    Path archive = ownCache().resolve(archives().getFirst());
    byte[] content = Files.readAllBytes(archive);
    Arrays.fill(content, content.length / 10, content.length / 2, (byte) 0x55);
    Files.delete(archive);
    Files.write(archive, content);

    assertThat(run(Map.of(), command)).startsWith("0 ").isEqualTo(expected);
  }

  @Test
  void a_new_version_deletes_all_but_two_earlier_caches_and_nothing_else() throws Exception {
    Path all = cache.resolve("parley");
    List<String> oldestFirst = List.of("node-22", "1", "2", "3");
    for (String name : oldestFirst) {
      Path earlier = Files.createDirectories(all.resolve(name));
      Files.createFile(earlier.resolve("client.jsa"));
      Files.setLastModifiedTime(earlier, FileTime.from(oldestFirst.indexOf(name), TimeUnit.DAYS));
    }
    Files.setPosixFilePermissions(all, PosixFilePermissions.fromString("rwx------"));

    run(Map.of(), "--version");

    assertThat(caches())
        .hasSize(4)
        .doesNotContain(all.resolve("1"))
        .contains(all.resolve("node-22"));
  }

  @Test
  void a_cache_that_others_can_write_to_is_not_used() throws Exception {
    Path all = Files.createDirectories(cache.resolve("parley"));
    Files.setPosixFilePermissions(all, PosixFilePermissions.fromString("rwxrwxrwx"));

    assertThat(run(Map.of(), "--version")).startsWith("0 parley ").hasLineCount(1);
    assertThat(all).isEmptyDirectory();
  }

  @Test
  void a_key_is_unlocked_without_warnings_if_the_cache_is_mounted_noexec() throws Exception {
    assumeTrue(
        SmallFileSystem.tmpfs(Files.createDirectory(cache), "noexec"),
        "needs Linux and the right to mount, as root has it");
    try {
      Map<String, String> environment = Map.of("PARLEY_PASSPHRASE", "x", "PARLEY_KEEP_KEY", "0");
      Path key = directory.resolve("key.json");
      InProcessCli.newKey(key, environment);

      assertThat(
              run(
                  environment,
                  "chat",
                  "--key",
                  key.toString(),
                  "--node",
                  "http://127.0.0.1:1",
                  "inbox"))
          .contains("http://127.0.0.1:1")
          .hasLineCount(1);
    } finally {
      SmallFileSystem.remove(cache);
    }
  }

  @Test
  void it_starts_where_no_archive_can_be_written() throws Exception {
    Files.createFile(cache);
    assertThat(run(Map.of(), "--version")).startsWith("0 parley ").hasLineCount(1);
  }

  @Test
  void without_java_one_line_says_what_to_install() throws Exception {
    assertThat(run(Map.of("JAVA_HOME", "/nonexistent"), "--version"))
        .startsWith("1 parley: there is no Java in JAVA_HOME=/nonexistent")
        .contains("install Java 25")
        .hasLineCount(1);
  }

  @Test
  void an_old_java_is_named() throws Exception {
    Path java = Files.createDirectories(directory.resolve("old/bin")).resolve("java");
    Files.createFile(java).toFile().setExecutable(true);
    Files.writeString(directory.resolve("old/release"), "JAVA_VERSION=\"1.8.0_402\"\n");
    assertThat(run(Map.of("JAVA_HOME", directory.resolve("old").toString()), "--version"))
        .startsWith("1 parley: Java in ")
        .contains("is too old; install Java 25")
        .hasLineCount(1);
  }
}
