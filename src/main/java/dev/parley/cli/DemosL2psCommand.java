package dev.parley.cli;

import dev.parley.cli.DemosOutput.Line;
import dev.parley.client.demos.ConnectionState;
import dev.parley.client.demos.DemosException;
import dev.parley.client.demos.DemosOptions;
import dev.parley.client.demos.HistoryPage;
import dev.parley.client.demos.L2psClient;
import dev.parley.client.demos.L2psLetter;
import dev.parley.client.demos.L2psListener;
import dev.parley.client.demos.L2psOptions;
import dev.parley.client.demos.SendResult;
import dev.parley.crypto.proof.NetworkKey;
import dev.parley.crypto.proof.ProofAlgorithm;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code parley demos l2ps}: a client of L2PS servers. */
@Command(name = "l2ps", description = "Send and receive messages in a network on an L2PS server.")
final class DemosL2psCommand {

  @Spec private CommandSpec command;

  /** The options for server and network. */
  static final class Target {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Mixin private DemosSeed seed;

    @Option(
        names = "--server",
        paramLabel = "URL",
        defaultValue = "ws://127.0.0.1:3006",
        description = "The server, by default ${DEFAULT-VALUE}.")
    private URI server;

    @Option(
        names = "--network",
        paramLabel = "UID",
        required = true,
        description = "The network's name.")
    private String network;

    @Option(
        names = "--network-key",
        paramLabel = "FILE",
        description = "A file with the network's key, 64 hex digits that all members share.")
    private Path keyFile;

    @Option(names = "--json", description = "Print JSON, one object per line.")
    private boolean json;

    private NetworkKey key() {
      if (keyFile == null) {
        throw misused("--network-key is needed to write and to read messages", null);
      }
      try {
        return NetworkKey.of(DemosSeed.secret(keyFile));
      } catch (NoSuchFileException e) {
        throw new Failure("there is no file " + keyFile, e);
      } catch (IllegalArgumentException e) {
        throw new Failure(keyFile + " must hold 64 hex digits", e);
      }
    }

    private String address(String typed) {
      try {
        return L2psLetter.parseAddress(typed);
      } catch (IllegalArgumentException e) {
        throw misused(e.getMessage(), e);
      }
    }

    private ParameterException misused(String what, Throwable cause) {
      return new ParameterException(command.commandLine(), what, cause);
    }

    /**
     * Connects and registers.
     *
     * @param networkKey null if no messages are shown
     */
    private DemosLink<L2psClient> open(DemosOutput output, NetworkKey networkKey) {
      Vertx vertx = Await.vertx();
      try {
        L2psOptions options =
            new L2psOptions(
                DemosOptions.of(server),
                seed.read().signing(ProofAlgorithm.ED25519),
                network,
                InstantSource.system());
        String own = DemosKeysCommand.address(seed.read());
        DemosInbox inbox = new DemosInbox(seed.inboxPath(), server, network + " " + own);
        DemosMail mail =
            new DemosMail(vertx, output, inbox, json -> L2psLine.arrived(json, own, networkKey));
        L2psClient client = L2psClient.create(vertx, options, new L2psEvents(output, mail));
        DemosLink.connect(client::connect, command.commandLine().getErr()::println);
        return new DemosLink<>(vertx, client, mail, client::close);
      } catch (IllegalArgumentException e) {
        Await.await(vertx.close());
        throw misused(e.getMessage(), e);
      } catch (RuntimeException e) {
        Await.await(vertx.close());
        throw e;
      }
    }
  }

  @Command(description = "List the connected addresses.")
  void peers(@Mixin Target target) {
    DemosOutput output = output(target);
    try (DemosLink<L2psClient> link = target.open(output, null)) {
      List<String> peers = Await.await(link.client().discover());
      DemosCommand.print(peers, link.client().address()::equals, output);
    }
  }

  @Command(description = "Send a message, signed and encrypted with the network's key.")
  void send(
      @Mixin Target target,
      @Parameters(paramLabel = "ADDRESS") String peer,
      @Parameters(paramLabel = "TEXT", description = "`-` reads it from standard input.")
          String text) {
    String to = target.address(peer);
    NetworkKey key = target.key();
    String words = text.equals("-") ? Main.terminal(command).readAll() : text;
    DemosOutput output = output(target);
    try (DemosLink<L2psClient> link = target.open(output, key)) {
      SendResult sending = Await.await(link.client().send(to, words, key));
      output.say(DemosCommand.sent(to, sending, target.json));
    }
  }

  @Command(description = "Show the messages exchanged with an address, oldest first.")
  void history(
      @Mixin Target target,
      @Parameters(paramLabel = "ADDRESS") String peer,
      @Option(
              names = "--limit",
              paramLabel = "N",
              defaultValue = "50",
              description = "Number of messages, 1 to 50.")
          int limit,
      @Option(
              names = "--before",
              paramLabel = "TIME",
              converter = TypedTime.class,
              defaultValue = "1970-01-01T00:00:00Z",
              description = "Only messages before this time, such as 2026-11-21T12:00:00Z.")
          Instant before) {
    NetworkKey key = target.key();
    DemosOutput output = output(target);
    try (DemosLink<L2psClient> link = target.open(output, key)) {
      HistoryPage page = Await.await(link.client().history(target.address(peer), before, limit));
      List<HistoryPage.Entry> entries = new ArrayList<>(page.messages());
      Collections.reverse(entries);
      for (HistoryPage.Entry entry : entries) {
        L2psLine line = L2psLine.of(entry.encrypted(), entry.from(), entry.to(), key);
        JsonObject json = line.json(entry.time()).put("to", entry.to());
        output.say(new Line(line.text(entry.time()), json.put("status", entry.status())));
      }
      if (page.more() && !entries.isEmpty()) {
        command.commandLine().getErr().println("There is more: --before " + entries.get(0).time());
      }
    }
  }

  @Command(description = "Print incoming messages, until Ctrl-C.")
  void listen(@Mixin Target target, @Mixin DemosCommand.Until until) throws InterruptedException {
    NetworkKey key = target.key();
    DemosOutput output = output(target).reading();
    try (DemosLink<L2psClient> link = target.open(output, key)) {
      command.commandLine().getErr().println("You are " + link.client().address());
      until.print(link.mail());
    }
  }

  private DemosOutput output(Target target) {
    return DemosCommand.output(command, target.json);
  }

  /** Parses a time from the command line. */
  private static final class TypedTime implements ITypeConverter<Instant> {

    @Override
    public Instant convert(String text) {
      try {
        return Instant.parse(text);
      } catch (DateTimeParseException e) {
        throw new TypeConversionException(text + " is not a time such as 2026-11-21T12:00:00Z");
      }
    }
  }

  /** Turns events of an L2PS server into output. */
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
