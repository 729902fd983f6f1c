package dev.parley.cli;

import dev.parley.cli.screen.LocalFile;
import dev.parley.client.ClientOptions;
import dev.parley.client.Draft;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.Interrupted;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.client.e2ee.FileUpload;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.client.history.Answer;
import dev.parley.client.history.HistoryClient;
import dev.parley.client.history.LocalHistory;
import dev.parley.crypto.SigningKey;
import dev.parley.node.FailureText;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.ReadPosition;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code parley chat}: sends and reads messages through a node. */
@Command(
    name = "chat",
    description = "Send and read messages, interactively or with the commands below.",
    addMethodSubcommands = false)
final class ChatCommand implements Callable<Integer> {

  /** The subcommands that are not methods of this class; {@link Main} adds the ones it needs. */
  static final List<Class<?>> COMMANDS =
      List.of(
          GroupCommand.class,
          NameCommand.class,
          ChatKeysCommand.class,
          SafetyCommand.class,
          InboxCommand.class,
          SaveCommand.class,
          SearchCommand.class,
          ForgetCommand.class);

  static final String RECIPIENT = "PEER_OR_GROUP";

  @Spec private CommandSpec command;

  @Mixin private UserKeyFile keyFile;

  @Option(
      names = "--node",
      paramLabel = "URL",
      defaultValue = "http://127.0.0.1:3000",
      scope = ScopeType.INHERIT,
      description = {
        "The node, by default ${DEFAULT-VALUE}.",
        "Repeatable: if a node fails, the next one is used."
      })
  private List<URI> nodes;

  @Option(
      names = "--json",
      scope = ScopeType.INHERIT,
      description = "Print JSON, one object per line.")
  private boolean json;

  @Mixin private InteractiveChat interactive;

  private SigningKey key;

  @Override
  public Integer call() throws InterruptedException, IOException {
    return interactive.run(command, options(), keyFile);
  }

  @Command(description = "Send a message.")
  void send(
      @Parameters(paramLabel = RECIPIENT) Recipient to,
      @Parameters(
              paramLabel = "TEXT",
              arity = "0..1",
              description = "`-` reads it from standard input.")
          String text,
      @Option(
              names = "--file",
              paramLabel = "PATH",
              description = "Attach this file, of at most 2 MB. TEXT is then optional.")
          Path file,
      @Option(names = "--committed", description = "Wait until the node has written it to disk.")
          boolean committed,
      @Option(
              names = "--unencrypted",
              description = {
                "If it can't be encrypted for all its readers, send it so that every node can read"
                    + " it.",
                "For a recipient who never had a key, this choice is remembered."
              })
          boolean plain)
      throws IOException {
    if (text == null && file == null) {
      throw new ParameterException(command.commandLine(), "Missing required parameter: 'TEXT'");
    }
    String words = "-".equals(text) ? Main.terminal(command).readAll() : text == null ? "" : text;
    FileUpload upload = file == null ? null : new LocalFile(file, words).read();
    try (BlockingClient link = open()) {
      WriteConcern delivery = committed ? WriteConcern.COMMITTED : WriteConcern.ACCEPTED;
      Fallback fallback = plain ? Fallback.PLAIN_TEXT : Fallback.NONE;
      EncryptedClient client = link.encrypted();
      print(
          link.await(
              upload == null
                  ? client.send(to, Draft.text(words), delivery, fallback)
                  : client.send(to, upload, words, delivery, fallback)));
    } catch (MissingKeysException | NoEncryptionException e) {
      throw EncryptionFormat.advise(e, "--unencrypted");
    }
  }

  private void print(Sent sent) {
    if (json) {
      JsonObject line = ChatJson.receipt(sent.receipt()).put("encrypted", sent.isEncrypted());
      out().println(line.put("excluded", EncryptionFormat.list(sent.excluded())).encode());
      out().flush();
      return;
    }
    print(sent.receipt());
    EncryptionFormat.remarks(sent).forEach(err()::println);
  }

  @Command(
      description = {
        "Show the latest messages of a chat, oldest first.",
        "Messages that you have read before are available offline, and for longer than nodes keep"
            + " them."
      })
  void read(
      @Parameters(paramLabel = RECIPIENT) Recipient with,
      @Option(
              names = "--limit",
              paramLabel = "N",
              defaultValue = "50",
              description = "Number of messages, 1 to 500.")
          int limit,
      @Option(
              names = "--after",
              paramLabel = "CURSOR",
              description = "Continue after this cursor, which is printed when there is more.")
          String after) {
    try (BlockingClient link = open()) {
      MessageFilter latest = MessageFilter.latest(limit);
      MessageFilter filter = after == null ? latest : latest.next(after);
      HistoryClient client = HistoryClient.of(link.encrypted(), history());
      Answer<ReadPage> answer = link.await(client.messages(with, filter));
      explain(answer);
      ReadPage page = answer.page();
      if (json) {
        ChatJson.page(page).forEach(line -> out().println(line.encode()));
      } else {
        // The peer's read time is known only for the last read message, not for earlier pages.
        ReadPosition peerRead = after == null ? page.page().peerRead() : null;
        new ChatFormat(link).dated(page, peerRead).forEach(out()::println);
      }
      if (page.next() != null) {
        err().println("There are earlier ones: --after " + Printable.of(page.next()));
      }
      out().flush();
    }
  }

  /** Prints a warning if the answer comes from the local history only, or could not be saved. */
  void explain(Answer<?> answer) {
    if (answer.failure() != null) {
      String reason = Printable.of(FailureText.of(answer.failure()));
      err()
          .println(
              answer.isLocal()
                  ? reason + " This is what you have read before."
                  : "Not kept for later: " + reason);
    }
  }

  @Command(description = "Mark a chat as read.")
  void mark(
      @Parameters(paramLabel = RECIPIENT) Recipient with,
      @Parameters(
              paramLabel = "POSITION",
              arity = "0..1",
              description =
                  "The hlc of the last message that you have read, by default the latest.")
          String position) {
    try (BlockingClient link = open()) {
      long read = position == null ? latest(link, with) : Hlc.parse(position, "POSITION");
      print(link.await(link.client().markRead(with, read)));
    }
  }

  @Command(
      description = {
        "Print what happens in your chats as it happens, one JSON object per line, until Ctrl-C.",
        "Each line has a cursor; pass it to --after to resume from there."
      })
  void events(
      @Option(
              names = "--after",
              paramLabel = "CURSOR",
              description = "Start after the event with this cursor, instead of now.")
          String after)
      throws InterruptedException {
    try (BlockingClient link = openWithEvents();
        BlockingEvents events = link.events(after)) {
      while (true) {
        LiveEvent event = events.next();
        if (event instanceof Interrupted lost) {
          err().println(Printable.of(lost.reason()) + "; trying again");
        } else {
          link.await(link.encrypted().note(event));
          out().println(EventJson.of(event, link).encode());
        }
      }
    }
  }

  private static long latest(BlockingClient link, Recipient with) {
    MessagePage page = link.await(link.client().messages(with, MessageFilter.latest(1)));
    if (page.messages().isEmpty()) {
      throw new Failure("there is no message to mark as read");
    }
    return page.messages().get(0).hlc();
  }

  /** Connects as the key file's user. */
  BlockingClient open() {
    ClientOptions options = options();
    return BlockingClient.blocking(options, keyFile.deviceStore(options.key()));
  }

  private BlockingClient openWithEvents() {
    ClientOptions options = options();
    return BlockingClient.open(options, keyFile.deviceStore(options.key()));
  }

  /** The local history of the messages that this user has read. It needs no node. */
  LocalHistory history() {
    return keyFile.history(key());
  }

  /** Asks the user to confirm; throws unless the answer is yes. */
  void confirm(String question) {
    err().print(question + " [y/N] ");
    err().flush();
    String answer = Main.terminal(command).readLine();
    if (answer == null || !answer.strip().equalsIgnoreCase("y")) {
      throw new Failure("nothing was changed");
    }
  }

  /** Asks for the passphrase once. */
  private SigningKey key() {
    if (key == null) {
      key = keyFile.unlock();
    }
    return key;
  }

  private ClientOptions options() {
    try {
      return ClientOptions.of(nodes, key());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), e.getMessage(), e);
    }
  }

  boolean json() {
    return json;
  }

  PrintWriter out() {
    return command.commandLine().getOut();
  }

  void print(Receipt receipt) {
    out().println(json ? ChatJson.receipt(receipt).encode() : ChatFormat.receipt(receipt));
    out().flush();
  }

  PrintWriter err() {
    return command.commandLine().getErr();
  }
}
