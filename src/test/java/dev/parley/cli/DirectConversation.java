package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli.Result;
import dev.parley.compat.direct.RawPeer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The commands for direct sessions, with somebody who types and a peer that is played.
public final class DirectConversation {

  private static final Pattern LISTENING = Pattern.compile("-- Listening on .*:(\\d+)");

  private DirectConversation() {}

  public static Running listening(String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of("listen", "127.0.0.1:0"));
    words.addAll(List.of(options));
    Running running = new Running(words);
    await().until(() -> running.ended.isDone() || !running.lines().isEmpty());
    assertThat(running.ended.getNow(null)).as("the command has ended").isNull();
    running.sees(LISTENING);
    return running;
  }

  public static Running connecting(int port, String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of("connect", "127.0.0.1:" + port));
    words.addAll(List.of(options));
    return new Running(words);
  }

  /// A command that runs.
  public static final class Running implements AutoCloseable {

    private final StringWriter screen = new StringWriter();
    private final PipedWriter typed = new PipedWriter();
    private final PrintWriter keyboard = new PrintWriter(typed, true);
    private final CompletableFuture<Result> ended;
    private RawPeer peer;

    private Running(List<String> words) throws IOException {
      BufferedReader in = new BufferedReader(new PipedReader(typed, 1 << 20));
      ended =
          CompletableFuture.supplyAsync(
              () -> new InProcessCli().run(in, screen, words.toArray(String[]::new)));
    }

    public int port() {
      Matcher matcher = LISTENING.matcher(screen.toString());
      assertThat(matcher.find()).isTrue();
      return Integer.parseInt(matcher.group(1));
    }

    /// Somebody who connects.
    public RawPeer peer() throws IOException {
      peer = RawPeer.meet(port());
      return peer;
    }

    public void type(String line) {
      keyboard.println(line);
    }

    public void endInput() {
      keyboard.close();
    }

    public List<String> lines() {
      return screen.toString().lines().toList();
    }

    public void sees(String line) {
      await().untilAsserted(() -> assertThat(lines()).contains(line));
    }

    public void sees(Pattern line) {
      await().untilAsserted(() -> assertThat(lines()).anyMatch(one -> line.matcher(one).matches()));
    }

    public Result result() {
      return await(ended);
    }

    @Override
    public void close() throws IOException {
      keyboard.close();
      if (peer != null) {
        peer.close();
      }
      result();
    }
  }
}
