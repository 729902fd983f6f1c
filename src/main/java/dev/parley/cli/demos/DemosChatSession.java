package dev.parley.cli.demos;

import dev.parley.cli.shell.Await;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.LineConsole;
import dev.parley.cli.shell.Printable;
import dev.parley.compat.demos.client.SendResult;
import dev.parley.compat.demos.client.SignalingClient;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The interactive chat on a Demos server: sends typed lines and shows what arrives.
final class DemosChatSession implements Callable<Integer> {

  static final List<String> NAMES = List.of("/to", "/peers", "/help", "/quit");

  private static final String HELP =
      """
      /to PEER   write to somebody
      /peers     list who is connected
      /help      show this help
      /quit      leave\
      """;

  private final DemosLink<SignalingClient> link;
  private final LineConsole screen;
  private final DemosOutput output;
  private final AtomicReference<@Nullable String> current;
  private volatile boolean over;

  /// @param current holds the recipient of typed lines
  DemosChatSession(
      DemosLink<SignalingClient> link,
      AtomicReference<@Nullable String> current,
      LineConsole screen,
      DemosOutput output) {
    this.link = link;
    this.current = current;
    this.screen = screen;
    this.output = output;
  }

  /// Runs until the user quits; returns the exit code.
  @Override
  public Integer call() throws InterruptedException {
    output.say("You are " + Printable.of(link.client().id()) + ". /help shows what you can type.");
    Thread printer = new Thread(this::printArrivals, "demos-arrivals");
    printer.setDaemon(true);
    printer.start();
    try {
      return screen.processLines(this::tryToExecute);
    } finally {
      over = true;
      output.wake();
      printer.join();
    }
  }

  private void printArrivals() {
    try {
      while (!over) {
        link.mail().print(Long.MAX_VALUE);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Runs a line. The chat continues after a failure.
  private void tryToExecute(String line) {
    try {
      execute(line);
    } catch (RuntimeException e) {
      output.say("!! " + Printable.of(String.valueOf(e.getMessage())));
    }
  }

  private void execute(String line) {
    String[] words = line.split("\\s+", 2);
    switch (words[0]) {
      case "" -> {}
      case "/to" -> switchTo(words.length > 1 ? words[1] : null);
      case "/peers" ->
          Await.await(link.client().discover()).forEach(peer -> output.say(Printable.of(peer)));
      case "/help" -> output.say(HELP);
      default -> {
        if (line.startsWith("/")) {
          throw new Failure("there is no " + words[0] + "; /help lists the commands");
        }
        send(line);
      }
    }
  }

  private void switchTo(@Nullable String peer) {
    if (peer == null) {
      throw new Failure("/to needs a recipient: /to PEER; /peers lists who is connected");
    }
    current.set(peer);
    output.say("-- Your lines go to " + Printable.of(peer) + " now.");
  }

  private void send(String text) {
    String peer = current.get();
    if (peer == null) {
      throw new Failure("choose a recipient first: /to PEER");
    }
    if (Await.await(link.client().send(peer, text)) == SendResult.QUEUED) {
      output.say("-- " + Printable.of(peer) + " is offline; the server will deliver it later");
    }
  }
}
