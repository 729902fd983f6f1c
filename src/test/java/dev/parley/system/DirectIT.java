package dev.parley.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.NeedsLinux;
import dev.parley.Programs;
import dev.parley.cli.InProcessCli;
import dev.parley.compat.direct.RawPeer;
import dev.parley.npm.NodePrograms;
import dev.parley.system.fixtures.InteractiveProcess;
import dev.parley.system.fixtures.Jar;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The two commands as they are shipped, each in a process of its own.
@Tag("slow")
@Order(2)
class DirectIT {

  private static final Map<String, String> PASSPHRASE =
      Map.of("PARLEY_PASSPHRASE", "correct horse");

  @TempDir private Path directory;

  private InteractiveProcess start(String... words) throws IOException {
    return InteractiveProcess.start(directory, PASSPHRASE, words);
  }

  private static ServerSocket server() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  @Test
  @Tag("smoke")
  void a_listener_talks_with_a_p2p_chat_and_leaves() throws Exception {
    try (InteractiveProcess listener = start("listen", "0")) {
      try (RawPeer peer = RawPeer.meet(listener.port())) {
        peer.say("friend> hi there");
        listener.sees("< friend> hi there\n");
        listener.type("hello, wörld");
        assertThat(peer.hear()).isEqualTo("friend> hello, wörld");
        listener.type("/quit");
        assertThat(peer.hear()).isEqualTo("!friend left the chat");
        assertThat(peer.isAtEnd()).isTrue();
      }
      assertThat(listener.exitCode()).isZero();
      assertThat(listener.errors()).isEmpty();
      assertThat(listener.output().replaceAll("127\\.0\\.0\\.1:\\d+", "HERE"))
          .isEqualTo(
              """
              -- Listening on HERE
              -- Connected with HERE, encrypted.
              < friend> hi there
              -- Disconnecting...
              -- Disconnected
              """);
    }
  }

  @Test
  void the_end_of_standard_input_ends_a_connecting_side_as_in_p2p_chat() throws Exception {
    try (ServerSocket server = server();
        InteractiveProcess connecter =
            start("connect", "" + server.getLocalPort(), "--nick", "script")) {
      connecter.type("hi");
      connecter.endInput();
      try (RawPeer peer = RawPeer.accept(server).exchange()) {
        assertThat(peer.hear()).isEqualTo("script> hi");
        assertThat(peer.isAtEnd()).isTrue();
      }
      assertThat(connecter.exitCode()).isZero();
    }
  }

  @Test
  void script_input_before_a_peer_connects_is_sent_later() throws Exception {
    try (InteractiveProcess listener = start("listen", "0")) {
      listener.type("early");
      listener.endInput();
      try (RawPeer peer = RawPeer.meet(listener.port())) {
        assertThat(peer.hear()).isEqualTo("friend> early");
        assertThat(peer.isAtEnd()).isTrue();
      }
      assertThat(listener.exitCode()).isZero();
    }
  }

  @Test
  void a_peer_that_leaves_is_a_success_and_a_reset_is_a_failure() throws Exception {
    try (InteractiveProcess left = start("listen", "0");
        InteractiveProcess reset = start("listen", "0")) {
      RawPeer peer = RawPeer.meet(left.port());
      left.sees("-- Connected");
      peer.close();
      assertThat(left.exitCode()).isZero();
      assertThat(left.output()).endsWith("-- Disconnected: the other side closed the connection\n");

      RawPeer other = RawPeer.meet(reset.port());
      reset.sees("-- Connected");
      other.reset();
      assertThat(reset.exitCode()).isEqualTo(1);
      assertThat(reset.errors()).isEqualTo("parley listen: the connection was reset\n");
    }
  }

  @ParameterizedTest
  @CsvSource({"INT, 130", "TERM, 143"})
  void a_terminated_process_says_goodbye_first(String signal, int code) throws Exception {
    try (InteractiveProcess listener = start("listen", "0");
        RawPeer peer = RawPeer.meet(listener.port())) {
      listener.sees("-- Connected");
      listener.signal(signal);
      assertThat(peer.hear()).isEqualTo("!friend left the chat");
      assertThat(peer.isAtEnd()).isTrue();
      assertThat(listener.exitCode()).isEqualTo(code);
      assertThat(listener.errors()).isEmpty();
    }
  }

  @Test
  void two_parley_peers_prove_their_addresses() throws Exception {
    String alice = InProcessCli.newKey(directory.resolve("a.json"), PASSPHRASE);
    String bob = InProcessCli.newKey(directory.resolve("b.json"), PASSPHRASE);
    try (InteractiveProcess listener = start("listen", "0", "--key", "a.json");
        InteractiveProcess connecter = start("connect", "" + listener.port(), "--key", "b.json")) {
      connecter.type("hi");
      listener.sees("-- The other side has proven that it is " + bob);
      connecter.sees("-- The other side has proven that it is " + alice);
      listener.type("/verify");
      listener.sees("-- If all 40 digits");
      connecter.type("/quit");
      assertThat(connecter.exitCode()).isZero();
      assertThat(listener.exitCode()).isZero();
    }
  }

  @Test
  void it_talks_with_tweetnacl_as_a_listener() throws Exception {
    try (InteractiveProcess listener = start("listen", "0", "--nick", "parley");
        InteractiveProcess other = tweetnacl("connect", "" + listener.port())) {
      exchange(listener, other);
    }
  }

  @Test
  void it_talks_with_tweetnacl_as_the_connecting_side() throws Exception {
    try (InteractiveProcess other = tweetnacl("listen")) {
      other.sees("port ");
      String port = other.lines().getFirst().substring("port ".length());
      try (InteractiveProcess connecter = start("connect", port, "--nick", "parley")) {
        exchange(connecter, other);
      }
    }
  }

  private InteractiveProcess tweetnacl(String... words) throws IOException {
    Path programs = NodePrograms.install("direct", "tweetnacl").toAbsolutePath();
    ProcessBuilder builder = new ProcessBuilder("node", "peer.mjs");
    builder.command().addAll(java.util.List.of(words));
    return new InteractiveProcess(
        builder.directory(programs.resolve("direct").toFile()), directory);
  }

  private static void exchange(InteractiveProcess parley, InteractiveProcess other)
      throws Exception {
    parley.sees("-- Connected");
    String longest = "é".repeat((65_495 - "parley> ".length() - "echo> ".length()) / 2);
    for (String text : new String[] {"hello, 你好 😀", "", "a\tb", longest}) {
      parley.type(text);
      parley.sees("< echo> parley> " + text.replace('\t', ' ') + "\n");
    }
    parley.type("/nick other");
    other.sees("\"! parley changed their nickname to other\"");
    parley.type("bye");
    parley.sees("< !tweetnacl left the chat\n-- Disconnected: the other side closed");
    assertThat(parley.exitCode()).isZero();
    other.sees("end\n");
    assertThat(other.output()).doesNotContain("damaged", "error");
  }

  @Test
  @NeedsLinux
  void incoming_messages_do_not_disturb_line_editing_on_a_terminal() throws Exception {
    Programs.assumeInstalled("script");
    ProcessBuilder jar = Jar.process(directory, Map.of(), "listen", "0");
    ProcessBuilder inTerminal =
        new ProcessBuilder("/usr/bin/script", "-qec", String.join(" ", jar.command()), "/dev/null")
            .directory(directory.toFile());
    inTerminal.environment().put("TERM", "xterm");
    try (InteractiveProcess listener = new InteractiveProcess(inTerminal, directory);
        RawPeer peer = RawPeer.meet(listener.port())) {
      listener.sees("/help shows what you can type");
      listener.press("half a li");
      listener.sees("half a li");
      peer.say("bob> in between \u001b[31m");
      listener.sees("< bob> in between \\u{1b}[31m");
      listener.press("ne\u007f\u007fnes\r");
      assertThat(peer.hear()).isEqualTo("friend> half a lines");
      listener.press("\u001bOA again !!\r");
      assertThat(peer.hear()).isEqualTo("friend> half a lines again !!");
      listener.press("unwanted\u0003wanted\r");
      assertThat(peer.hear()).isEqualTo("friend> wanted");
      listener.press("\u0003");
      assertThat(peer.hear()).isEqualTo("!friend left the chat");
      assertThat(listener.exitCode()).isEqualTo(130);
    }
  }
}
