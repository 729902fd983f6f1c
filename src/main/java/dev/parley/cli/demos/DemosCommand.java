package dev.parley.cli.demos;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Await;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.LineConsole;
import dev.parley.cli.shell.Printable;
import dev.parley.compat.demos.client.SendResult;
import dev.parley.compat.demos.client.SignalingClient;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// `parley demos`: a client of Demos messaging servers.
public final class DemosCommand extends Command {

  public DemosCommand() {
    super("Send and receive messages on a Demos messaging server.");
    subcommand("keys", DemosKeysCommand::new);
    subcommand("l2ps", DemosL2psCommand::new);
    subcommand("log", DemosLogCommand::new);
    subcommand("chat", Chat::new);
    subcommand("listen", Listen::new);
    subcommand("peers", Peers::new);
    subcommand("send", Send::new);
  }

  private final class Peers extends Command implements Runnable {

    private final DemosTarget target = new DemosTarget(this);

    Peers() {
      super("List who is connected.");
    }

    @Override
    public void run() {
      print(target.peers(), target::isUser, output(out(), target.json()));
    }
  }

  private final class Send extends Command implements Runnable {

    private final DemosTarget target = new DemosTarget(this);
    private final Argument<String> peer = parameter("PEER", String.class);
    private final Argument<String> text = parameter("TEXT", String.class, TEXT_HELP);

    Send() {
      super("Send an encrypted message.");
    }

    @Override
    public void run() {
      String words = textOrInput(text.get());
      DemosOutput output = output(out(), target.json());
      try (DemosLink<SignalingClient> link = target.open(output, _ -> false)) {
        output.say(
            sent(peer.get(), Await.await(link.client().send(peer.get(), words)), target.json()));
      }
    }
  }

  private final class Listen extends Command implements Callable<Void> {

    private final DemosTarget target = new DemosTarget(this);
    private final Until until = new Until(this);

    Listen() {
      super("Print incoming messages, until Ctrl-C.");
    }

    @Override
    public @Nullable Void call() throws InterruptedException {
      DemosOutput output = output(out(), target.json()).reading();
      try (DemosLink<SignalingClient> link = target.open(output, _ -> false)) {
        until.print(link.mail());
      }
      return null;
    }
  }

  private final class Chat extends Command implements Callable<Integer> {

    private final DemosTarget target = new DemosTarget(this);
    private final Argument<@Nullable String> peer =
        parameter("PEER", String.class, "The first recipient.").optional();

    Chat() {
      super("Chat interactively: send typed lines, show incoming messages.");
    }

    @Override
    public Integer call() throws InterruptedException {
      AtomicReference<@Nullable String> partner = new AtomicReference<>(peer.get());
      try (LineConsole screen =
          target.json()
              ? new LineConsole.Plain(terminal(), out())
              : LineConsole.of(this, DemosChatSession.NAMES)) {
        DemosOutput output = new DemosOutput(screen::show, target.json()).reading();
        try (DemosLink<SignalingClient> link =
            target.open(output, left -> left.equals(partner.get()))) {
          return new DemosChatSession(link, partner, screen, output).call();
        }
      }
    }
  }

  static void print(List<String> peers, Predicate<String> user, DemosOutput output) {
    for (String peer : peers) {
      output.say(
          new DemosOutput.Line(
              Printable.of(peer) + (user.test(peer) ? " (you)" : ""),
              new JsonObject().put("peer", peer)));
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

  /// Options that end listening.
  static final class Until {

    private final Argument<Long> count;
    private final Argument<Long> seconds;

    Until(Command command) {
      count =
          command
              .option("--count", "N", long.class, "Stop after this number of messages.")
              .byDefault("0");
      seconds =
          command
              .option("--seconds", "N", long.class, "Stop after this number of seconds.")
              .byDefault("0");
    }

    void print(DemosMail mail) throws InterruptedException {
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds.get());
      long messages = 0;
      while (count.get() == 0 || messages < count.get()) {
        long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        if (seconds.get() > 0 && left <= 0) {
          return;
        }
        messages += mail.print(seconds.get() > 0 ? left : Long.MAX_VALUE) ? 1 : 0;
      }
    }
  }

  /// Creates an output that throws if a line cannot be written, so that the message is not marked
  /// as read.
  static DemosOutput output(PrintWriter out, boolean json) {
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
