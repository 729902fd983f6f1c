package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.Programs;
import dev.parley.cli.KeyFiles;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two people chat in real terminals, each through a node of their own.
@Tag("slow")
class TerminalChatIT {

  private static final Map<String, String> ENVIRONMENT = Map.of("PARLEY_PASSPHRASE", "secret");

  @TempDir private Path home;

  @Test
  void two_people_chat_under_tmux_while_a_node_is_killed() throws Exception {
    Programs.assumeInstalled("tmux");
    String ben = KeyFiles.create(home.resolve("Ben").toString(), "secret");
    String ada = KeyFiles.create(home.resolve("Ada").toString(), "secret");
    try (JarNode first = JarNode.start(home.resolve("first"), Map.of())) {
      String http = "127.0.0.1:" + FreePort.next();
      Map<String, String> bootstrap = Map.of("PARLEY_P2P_BOOTSTRAP", first.address());
      try (JarNode second = JarNode.at(http, home.resolve("second"), bootstrap)) {
        openTerminal("Ada", first);
        openTerminal("Ben", second);
        type("Ada", "/open " + ben + "\nAhoy\n");
        sees("Ben", "New messages in " + ada);
        type("Ben", "/open " + ada + "\nHalf a");
        sees("Ben", "Ada> Ahoy");
        type("Ada", "Are you there?\n");
        sees("Ben", "Ada> Are you there?");
        type("Ben", " line\n");
        sees("Ada", "Ben> Half a line");
        tmux("set-buffer", "Pasted\n/quit");
        tmux("paste-buffer", "-p", "-t", "Ada");
        type("Ada", "\n");
        sees("Ben", "/quit");

        second.kill();
        type("Ben", "/open Ada\nWritten offline\n");
        sees("Ben", "Waiting to send");
        type("Ada", "Written meanwhile\n");
      }
      try (JarNode restarted = JarNode.at(http, home.resolve("second"), bootstrap)) {
        sees("Ada", "Ben> Written offline");
        sees("Ben", "Ada> Written meanwhile");
        assertThat(restarted.terminate()).isZero();
      }
    } finally {
      new ProcessBuilder("tmux", "-S", socket(), "kill-server").start().waitFor();
    }
  }

  private void openTerminal(String user, JarNode node) throws Exception {
    String url = node.url().toString();
    Programs.run(
        Jar.process(home, ENVIRONMENT, "chat", "--key", user, "--node", url, "name", user));
    List<String> words =
        new ArrayList<>(List.of("new-session", "-d", "-s", user, "-x", "160", "-y", "50"));
    words.addAll(Jar.process(home, ENVIRONMENT, "chat", "--key", user, "--node", url).command());
    tmux(words.toArray(String[]::new));
    sees(user, "\n>");
  }

  private void type(String user, String keys) throws Exception {
    tmux("send-keys", "-t", user, "-l", keys);
  }

  private void sees(String user, String text) {
    await()
        .untilAsserted(
            () -> assertThat(tmux("capture-pane", "-p", "-J", "-t", user)).contains(text));
  }

  private String tmux(String... words) throws Exception {
    List<String> command = new ArrayList<>(List.of("tmux", "-f", "/dev/null", "-S", socket()));
    command.addAll(List.of(words));
    return Programs.run(Jar.process(home, ENVIRONMENT).command(command));
  }

  private String socket() {
    return home.resolve("tmux").toString();
  }
}
