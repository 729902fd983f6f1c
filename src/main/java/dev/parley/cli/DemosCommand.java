package dev.parley.cli;

import dev.parley.client.demos.SendResult;
import dev.parley.client.demos.SignalingClient;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code parley demos}: a client of Demos messaging servers. */
@Command(
    name = "demos",
    description = "Send and receive messages on a Demos messaging server.",
    subcommands = {DemosKeysCommand.class, DemosL2psCommand.class, DemosLogCommand.class})
final class DemosCommand {

  @Spec private CommandSpec command;

  @Command(description = "List who is connected.")
  void peers(@Mixin DemosTarget target) {
    print(target.peers(), target::isUser, output(target.json()));
  }

  static void print(List<String> peers, Predicate<String> user, DemosOutput output) {
    for (String peer : peers) {
      output.say(
          new DemosOutput.Line(
              Printable.of(peer) + (user.test(peer) ? " (you)" : ""),
              new JsonObject().put("peer", peer)));
    }
  }

  @Command(description = "Send an encrypted message.")
  void send(
      @Mixin DemosTarget target,
      @Parameters(paramLabel = "PEER") String peer,
      @Parameters(paramLabel = "TEXT", description = "`-` reads it from standard input.")
          String text) {
    String words = text.equals("-") ? Main.terminal(command).readAll() : text;
    DemosOutput output = output(target.json());
    try (DemosLink<SignalingClient> link = target.open(output, nobody -> false)) {
      output.say(sent(peer, Await.await(link.client().send(peer, words)), target.json()));
    }
  }

  static String sent(String peer, SendResult sending, boolean json) {
    if (json) {
      String status = sending.name().toLowerCase(Locale.ROOT);
      return new JsonObject().put("to", peer).put("status", status).encode();
    }
    return sending == SendResult.QUEUED
        ? "queued: " + Printable.of(peer) + " is offline, the server will deliver it later"
        : "sent";
  }

  @Command(description = "Print incoming messages, until Ctrl-C.")
  void listen(@Mixin DemosTarget target, @Mixin Until until) throws InterruptedException {
    DemosOutput output = output(target.json()).reading();
    try (DemosLink<SignalingClient> link = target.open(output, nobody -> false)) {
      until.print(link.mail());
    }
  }

  /** Options that end listening. */
  static final class Until {

    @Option(
        names = "--count",
        paramLabel = "N",
        defaultValue = "0",
        description = "Stop after this number of messages.")
    private long count;

    @Option(
        names = "--seconds",
        paramLabel = "N",
        defaultValue = "0",
        description = "Stop after this number of seconds.")
    private long seconds;

    void print(DemosMail mail) throws InterruptedException {
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
      long messages = 0;
      while (count == 0 || messages < count) {
        long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        if (seconds > 0 && left <= 0) {
          return;
        }
        messages += mail.print(seconds > 0 ? left : Long.MAX_VALUE) ? 1 : 0;
      }
    }
  }

  @Command(description = "Chat interactively: send typed lines, show incoming messages.")
  int chat(
      @Mixin DemosTarget target,
      @Parameters(paramLabel = "PEER", arity = "0..1", description = "The first recipient.")
          String peer)
      throws InterruptedException {
    AtomicReference<String> partner = new AtomicReference<>(peer);
    try (ChatScreen screen =
        target.json()
            ? new ChatScreen.Plain(Main.terminal(command), command.commandLine().getOut())
            : ChatScreen.of(command, DemosChatSession.NAMES)) {
      DemosOutput output = new DemosOutput(screen::show, target.json()).reading();
      try (DemosLink<SignalingClient> link =
          target.open(output, left -> left.equals(partner.get()))) {
        return new DemosChatSession(link, partner, screen, output).call();
      }
    }
  }

  private DemosOutput output(boolean json) {
    return output(command, json);
  }

  /** Throws if a line can't be written, so that the message doesn't count as read. */
  static DemosOutput output(CommandSpec command, boolean json) {
    PrintWriter out = command.commandLine().getOut();
    return new DemosOutput(
        line -> {
          out.println(line);
          if (out.checkError()) {
            throw new Failure("cannot write to standard output");
          }
        },
        json);
  }
}
