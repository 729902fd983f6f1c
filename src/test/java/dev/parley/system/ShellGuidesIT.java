package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.NeedsLinux;
import dev.parley.Programs;
import dev.parley.Wait;
import dev.parley.system.fixtures.GuideShell;
import dev.parley.system.fixtures.InteractiveProcess;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands of the guides work as they are printed, except for ports and placeholders. Those
/// for the Debian package are run by the scripts in `src/test/deployment/debian`.
@Tag("release")
@NeedsLinux
class ShellGuidesIT {

  private static final String README = "../../../../README.md";
  private static final String LINK = "(http\\S+#join=\\S+)\\s";
  private static final String PEER_ID = "node=(\\S+)\\s";

  @TempDir private Path home;

  private GuideShell shell;

  @AfterEach
  void stop() {
    shell.close();
  }

  @Test
  void a_node_for_the_wifi_prints_a_link_that_works() throws Exception {
    shell = new GuideShell("start/two-minutes.md", home);
    shell.movePort(3000);
    String link = printed(shell.start(shell.block("--data club")), LINK);

    shell.run("parley key new --light && parley chat join '" + link + "' --name Ada");

    assertThat(shell.run("parley network members --data club")).containsPattern("admin.*Ada");
  }

  @Test
  void the_fat_jar_starts_a_node() throws Exception {
    shell = new GuideShell(README, home);
    shell.set("PARLEY_HTTP_PORT", "0");

    urlOf(shell.start(shell.block("java -jar")));

    shell.assertAllBlocksRanBut(
        ".ci/start", "Parley.create", "<dependency>", "start()", "ada()", "kill -9");
  }

  @Test
  void the_terminal_guide_works() throws Exception {
    shell = new GuideShell("start/terminal.md", home);
    startNode("");
    assertThat(shell.run(shell.block("alice.json"))).contains("hello, Bob");

    shell.replace(
        "https://chat.example.org/#join=Ak3v…", printed(startNode("--private --data club"), LINK));
    shell.run(shell.block("chat join"));
    shell.set("GROUP", found(shell.run("parley chat groups --json"), "\"chat_id\":\"(\\w+)"));
    shell.set("ADA", shell.run("parley key show"));
    shell.set("BEN", shell.run("parley key show --key bob.json"));
    shell.run(
        "parley chat --key bob.json join \"$(parley network invite --data club | grep -o 'http.*')\"");
    InteractiveProcess events = shell.start(shell.block("messages.jsonl"));

    List<String> script = shell.commands("The backup is done");
    shell.run(
        "journalctl() { echo 'The boat code is *1234*'; }\n"
            + String.join("\n", script.subList(0, 3)));
    String id =
        found(
            shell.run("parley chat read $GROUP --json"),
            "\"msg_id\":\"(\\w{4})[^\\n]*backup is done");
    shell.run(script.get(3).replace("3fa8", id));
    assertThat(shell.run("parley chat read $GROUP")).contains("The backup is done", "👍", "*1234*");

    shell.write("ferry.mp4", "a short film");
    ImageIO.write(
        new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB),
        "png",
        home.resolve("harbour.png").toFile());
    Files.createDirectory(home.resolve("Downloads"));
    List<String> files = shell.commands("ferry.mp4");
    shell.run(files.get(0) + "\nPARLEY_KEY=bob.json " + files.get(1));
    assertThat(home.resolve("Downloads/ferry.mp4")).hasContent("a short film");
    await()
        .untilAsserted(
            () -> assertThat(home.resolve("messages.jsonl")).content().contains("the crossing"));
    events.close();

    assertThat(shell.run(shell.block("chat fetch"))).contains("The boat code");

    shell.assertAllBlocksRanBut();
  }

  @Test
  void a_direct_session_works() throws Exception {
    shell = new GuideShell("start/direct.md", home);
    shell.movePort(5555);
    shell.replace("alice.example.org", "127.0.0.1");
    List<String> commands = shell.commands("parley listen");
    InteractiveProcess alice = shell.start(commands.get(0));
    alice.sees("Listening");

    shell.start(commands.get(1)).type("hello");

    alice.sees("< bob> hello");
    shell.assertAllBlocksRanBut();
  }

  @Test
  void two_nodes_on_one_machine_have_the_same_records() throws Exception {
    shell = new GuideShell("run/network.md", home);
    List.of(3001, 3002, 4001, 4002).forEach(shell::movePort);
    List<String> commands = shell.commands("--data a");
    InteractiveProcess first = shell.start(commands.get(0));
    writeAt(first);

    printed(shell.start(commands.get(1).replace("16Uiu2HAm…", printed(first, PEER_ID))), PEER_ID);

    eventually(commands.get(2));
  }

  @Test
  void open_nodes_connect_by_their_settings_and_by_a_url() throws Exception {
    shell = new GuideShell("run/network.md", home);
    shell.movePort(4001);
    shell.replace("/dns4/node.example.org", "/dns4/localhost");
    for (String name : List.of("FIRST", "SECOND")) {
      InteractiveProcess node = startNode("--data " + name);
      shell.replace(name + "-PEER-ID", printed(node, PEER_ID));
      node.close();
    }
    shell.write("first.toml", shell.block("SECOND-PEER-ID"));
    shell.write("second.toml", shell.block("FIRST-PEER-ID"));
    InteractiveProcess first =
        shell.start(
            "env -u PARLEY_P2P_LISTEN parley node --http 127.0.0.1:0 --data FIRST --config first.toml");
    String url = writeAt(first);

    InteractiveProcess second = startNode("--data SECOND --config second.toml");
    eventually("parley chat inbox | grep Crew");

    second.close();
    shell.run("parley chat group create Juniors --node " + url);
    shell.replace("https://node.example.org", url);
    shell.set("PARLEY_DATA", "SECOND");
    shell.set("PARLEY_HTTP_PORT", "0");
    shell.set("PARLEY_P2P_REMEMBER_PEERS", "false");
    String again = urlOf(shell.start(shell.block("--open --bootstrap")));
    eventually("parley chat inbox --node " + again + " | grep Juniors");
  }

  @Test
  void a_cluster_serves_a_private_network() throws Exception {
    Programs.assumeInstalled("openssl");
    shell = new GuideShell("run/scaling.md", home);
    shell.run(shell.block("cluster.secret &&"));
    shell.replace("10.0.0.", "127.0.0.");
    shell.replace("/etc/parley/", "");
    shell.write("node.toml", shell.block("[cluster]"));
    shell.set("PARLEY_CONFIG", "node.toml");
    shell.set("PARLEY_CLUSTER_PORT", String.valueOf(FreePort.next()));
    shell.replace("https://chat.example.org", "http://127.0.0.1:" + shell.movePort(3000));
    List<String> commands = shell.commands("--roles http");

    InteractiveProcess store = shell.start(commands.get(0));
    printed(store, PEER_ID);
    Files.copy(home.resolve("data/node.key"), home.resolve("node.key"));
    urlOf(shell.start("PARLEY_CLUSTER_HOST=127.0.0.3 PARLEY_DATA=other " + commands.get(1)));

    shell.run("parley key new --light && parley chat join '" + printed(store, LINK) + "'");
    assertThat(shell.run("parley chat inbox")).contains("General");
    assertThat(store.errors()).contains("members of the cluster");
    shell.assertAllBlocksRanBut("pool_secret", "/health/ready");
  }

  @Test
  void the_demos_servers_start_and_keep_a_log() throws Exception {
    shell = new GuideShell("run/demos.md", home);
    shell.write("node.toml", shell.block("roles ="));
    int port = FreePort.next();
    shell.set("PARLEY_DEMOS_SIGNALING_PORT", String.valueOf(port));
    shell.set("PARLEY_DEMOS_L2PS_PORT", "0");
    startNode("--config node.toml").sees("demos-l2ps=");
    String server = " --server ws://127.0.0.1:" + port;
    shell.run("parley demos keys new && parley demos keys new --keys bob.seed");
    InteractiveProcess bob = shell.start("parley demos listen --keys bob.seed --as bob" + server);
    eventually("parley demos peers --as alice" + server + " | grep bob");
    shell.run("parley demos send bob hello --as alice" + server);
    bob.sees("hello");

    shell.replace("$ ", "");
    shell.replace("DIR", "data");

    assertThat(shell.run(shell.commands("--verify").getFirst()))
        .matches("entries=1 removed=0 end=1:\\S+ signatures=\\d+ signers=\\S* problems=0");
    shell.assertAllBlocksRanBut("Parley.create");
  }

  @Test
  void the_gateway_and_a_job_send_alerts() throws Exception {
    Programs.assumeInstalled("curl");
    shell = new GuideShell("build/gateway.md", home);
    String firstLink = printed(startNode("--private"), LINK);
    shell.run("parley key new --light && parley chat join '" + firstLink + "'");
    shell.set(
        "GROUP",
        found(shell.run("parley chat group create Alerts --json"), "\"chat_id\":\"(\\w+)"));
    shell.replace(
        "https://club.example/#join=…",
        found(shell.run("parley chat group invite $GROUP; echo ."), LINK));

    InteractiveProcess bot =
        shell.start(shell.block("--name Bot").strip() + " --listen 127.0.0.1:0");
    String hook = printed(bot, "hook=(\\S+) chat_id=\\S+ title=\"Alerts\"");
    String shown = shell.run(shell.block("new-token"));
    assertThat(shown).doesNotContain(hook, printed(bot, "token=(\\S+)\\s"));
    shell.set("HOOK", found(shown, "hook=(\\S+) chat_id=\\S+ title=\"Alerts\""));
    shell.run("BUILD=1\n" + shell.block("--fail-with-body --data-binary \"Build"));
    String step = found(shell.block("GITHUB_WORKFLOW"), "run: (.*)");
    shell.run("GITHUB_WORKFLOW='Build 3' GITHUB_REPOSITORY=club/site\n" + step);

    shell.run(shell.block("--name CI"));
    shell.set("PARLEY_KEY_JSON", Files.readString(home.resolve("ci.json")));
    shell.set("TMPDIR", home.toString());
    shell.run("unset PARLEY_NODE; BUILD=2\n" + shell.block("mktemp"));

    eventually("parley chat read $GROUP | grep -c 'Build [123] has failed' | grep -x 3");
    shell.assertAllBlocksRanBut(
        "The backup has finished",
        "I repeat what you write",
        "InlineKeyboard",
        "ready api=",
        "--replace",
        "Disk full",
        "OPTIONS=",
        "systemctl",
        "docker compose");
  }

  @Test
  void the_bot_in_java_joins_and_replies_with_an_encrypted_text() throws Exception {
    shell = new GuideShell("build/bots.md", home);
    InteractiveProcess node = startNode("--private");
    shell.run("parley key new --light && parley chat join '" + printed(node, LINK) + "'");
    shell.replace(
        "https://club.example/#join=…", found(shell.run("parley network invite; echo ."), LINK));
    shell.replace("http://127.0.0.1:3000", urlOf(node));
    shell.write("SecretBot.java", shell.block("class SecretBot"));

    List<String> commands = shell.commands("SecretBot.java");

    shell.set("BOT", found(shell.run(commands.get(0)), "(0x\\w+)"));
    shell.run(shell.block("Echo bot"));
    shell.start(commands.get(1));

    // The bot misses what is sent before it listens.
    eventually("parley chat send $BOT psst && parley chat read $BOT | grep 'You said: psst'");
    assertThat(shell.run("parley chat read $BOT")).doesNotContainIgnoringCase("not encrypted");
    shell.assertAllBlocksRanBut("bot.cursor");
  }

  /// Starts a node, which the following commands use.
  private InteractiveProcess startNode(String flags) throws IOException {
    InteractiveProcess node =
        shell.start("parley node --http 127.0.0.1:" + FreePort.next() + " " + flags);
    shell.set("PARLEY_NODE", urlOf(node));
    return node;
  }

  /// Stores a new record at a node, and returns the node's URL.
  private String writeAt(InteractiveProcess node) throws Exception {
    String url = urlOf(node);
    shell.run("parley key new --light; parley chat group create Crew --node " + url);
    return url;
  }

  /// Retries commands. Each attempt starts JVMs, so a busy machine manages few in a minute.
  private void eventually(String commands) {
    await()
        .atMost(Wait.LONG)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> shell.run(commands));
  }

  private static String urlOf(InteractiveProcess node) {
    return printed(node, "ready http=(\\S+)\\s");
  }

  private static String printed(InteractiveProcess program, String pattern) {
    await()
        .untilAsserted(
            () -> assertThat(program.output()).as(program.errors()).containsPattern(pattern));
    return found(program.output(), pattern);
  }

  private static String found(String text, String pattern) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as("%s in: %s", pattern, text).isTrue();
    return matcher.group(1);
  }
}
