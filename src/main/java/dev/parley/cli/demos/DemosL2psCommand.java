package dev.parley.cli.demos;

import dev.parley.base.MalformedException;
import dev.parley.cli.demos.DemosOutput.Line;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Await;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.compat.demos.client.ConnectionState;
import dev.parley.compat.demos.client.DemosException;
import dev.parley.compat.demos.client.DemosOptions;
import dev.parley.compat.demos.client.HistoryPage;
import dev.parley.compat.demos.client.L2psClient;
import dev.parley.compat.demos.client.L2psLetter;
import dev.parley.compat.demos.client.L2psListener;
import dev.parley.compat.demos.client.L2psOptions;
import dev.parley.compat.demos.client.SendResult;
import dev.parley.compat.demos.proof.NetworkKey;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley demos l2ps`: a client of L2PS servers.
final class DemosL2psCommand extends Command {

  DemosL2psCommand() {
    super("Send and receive messages in a network on an L2PS server.");
    subcommand("history", History::new);
    subcommand("listen", Listen::new);
    subcommand("peers", Peers::new);
    subcommand("send", Send::new);
  }

  private final class Peers extends Command implements Runnable {

    private final Target target = new Target(this);

    Peers() {
      super("List the connected addresses.");
    }

    @Override
    public void run() {
      DemosOutput output = output(target);
      try (DemosLink<L2psClient> link = target.open(output, null)) {
        List<String> peers = Await.await(link.client().discover());
        DemosCommand.print(peers, link.client().address()::equals, output);
      }
    }
  }

  private final class Send extends Command implements Runnable {

    private final Target target = new Target(this);
    private final Argument<String> peer = parameter("ADDRESS", String.class);
    private final Argument<String> text = parameter("TEXT", String.class, TEXT_HELP);

    Send() {
      super("Send a message, signed and encrypted with the network's key.");
    }

    @Override
    public void run() {
      String to = target.address(peer.get());
      NetworkKey key = target.key();
      String words = textOrInput(text.get());
      DemosOutput output = output(target);
      try (DemosLink<L2psClient> link = target.open(output, key)) {
        SendResult sending = Await.await(link.client().send(to, words, key));
        output.say(DemosCommand.sent(to, sending, target.json.get()));
      }
    }
  }

  private final class History extends Command implements Runnable {

    private final Target target = new Target(this);
    private final Argument<String> peer = parameter("ADDRESS", String.class);
    private final Argument<Integer> limit =
        option("--limit", "N", int.class, "Number of messages, 1 to 50.").byDefault("50");
    private final Argument<Instant> before =
        option(
                "--before",
                "TIME",
                Instant.class,
                "Only messages before this time, such as 2026-11-21T12:00:00Z.")
            .byDefault("1970-01-01T00:00:00Z")
            .parsedBy(DemosL2psCommand::time);

    History() {
      super("Show the messages exchanged with an address, oldest first.");
    }

    @Override
    public void run() {
      NetworkKey key = target.key();
      DemosOutput output = output(target);
      try (DemosLink<L2psClient> link = target.open(output, key)) {
        HistoryPage page =
            Await.await(
                link.client().history(target.address(peer.get()), before.get(), limit.get()));
        List<HistoryPage.Entry> entries = page.messages().reversed();
        for (HistoryPage.Entry entry : entries) {
          L2psLine line = L2psLine.of(entry.encrypted(), entry.from(), entry.to(), key);
          JsonObject json = line.json(entry.time()).put("to", entry.to());
          output.say(new Line(line.text(entry.time()), json.put("status", entry.status())));
        }
        if (page.more() && !entries.isEmpty()) {
          err().println("There is more: --before " + entries.getFirst().time());
        }
      }
    }
  }

  private final class Listen extends Command implements Callable<Void> {

    private final Target target = new Target(this);
    private final DemosCommand.Until until = new DemosCommand.Until(this);

    Listen() {
      super("Print incoming messages, until Ctrl-C.");
    }

    @Override
    public @Nullable Void call() throws InterruptedException {
      NetworkKey key = target.key();
      DemosOutput output = output(target).reading();
      try (DemosLink<L2psClient> link = target.open(output, key)) {
        err().println("You are " + link.client().address());
        until.print(link.mail());
      }
      return null;
    }
  }

  /// The options for server and network.
  static final class Target {

    private final Command command;
    private final DemosSeed seed;
    private final Argument<URI> server;
    private final Argument<String> network;
    private final Argument<@Nullable Path> keyFile;
    private final Argument<Boolean> json;

    Target(Command command) {
      this.command = command;
      seed = new DemosSeed(command);
      server =
          command
              .option("--server", "URL", URI.class, "The server, by default ${DEFAULT-VALUE}.")
              .byDefault("ws://127.0.0.1:3006");
      network = command.option("--network", "UID", String.class, "The network's name.").required();
      keyFile =
          command.option(
              "--network-key",
              "FILE",
              Path.class,
              "A file with the network's key, 64 hex digits that all members share.");
      json = command.jsonLinesFlag();
    }

    private NetworkKey key() {
      if (keyFile.get() == null) {
        throw command.wrongUsage("--network-key is needed to write and to read messages");
      }
      try {
        return NetworkKey.of(DemosSeed.secret(keyFile.get()));
      } catch (NoSuchFileException e) {
        throw new Failure("there is no file " + keyFile.get(), e);
      } catch (IllegalArgumentException e) {
        throw new Failure(keyFile.get() + " must hold 64 hex digits", e);
      }
    }

    private String address(String typed) {
      try {
        return L2psLetter.parseAddress(typed);
      } catch (IllegalArgumentException e) {
        throw command.wrongUsage(e.getMessage(), e);
      }
    }

    /// Connects and registers.
    ///
    /// @param networkKey null if no messages are shown
    private DemosLink<L2psClient> open(DemosOutput output, @Nullable NetworkKey networkKey) {
      Vertx vertx = Await.vertx();
      try {
        L2psOptions options =
            new L2psOptions(
                DemosOptions.of(server.get()),
                seed.read().signing(ProofAlgorithm.ED25519),
                network.get(),
                InstantSource.system());
        String own = DemosKeysCommand.address(seed.read());
        DemosInbox inbox =
            new DemosInbox(seed.inboxPath(), server.get(), network.get() + " " + own);
        DemosMail mail =
            new DemosMail(vertx, output, inbox, json -> L2psLine.arrived(json, own, networkKey));
        L2psClient client = L2psClient.create(vertx, options, new L2psEvents(output, mail));
        DemosLink.connect(client::connect, command.err()::println);
        return new DemosLink<>(vertx, client, mail, client::close);
      } catch (IllegalArgumentException e) {
        Await.await(vertx.close());
        throw command.wrongUsage(e.getMessage(), e);
      } catch (RuntimeException e) {
        Await.await(vertx.close());
        throw e;
      }
    }
  }

  private DemosOutput output(Target target) {
    return DemosCommand.output(out(), target.json.get());
  }

  private static Instant time(String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException _) {
      throw new MalformedException(text + " is not a time such as 2026-11-21T12:00:00Z");
    }
  }

  /// Turns events of an L2PS server into output.
  private record L2psEvents(DemosOutput output, DemosMail mail) implements L2psListener {

    @Override
    public Future<Void> message(Arrival message) {
      return mail.arrived(L2psLine.sealed(message), message.retained());
    }

    @Override
    public void connection(ConnectionState state) {
      output.connection(state);
    }

    @Override
    public void error(DemosException error) {
      output.error(error);
    }
  }
}
