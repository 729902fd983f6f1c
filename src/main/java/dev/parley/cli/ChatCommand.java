package dev.parley.cli;

import dev.parley.client.ClientOptions;
import dev.parley.client.Receipt;
import dev.parley.client.history.Answer;
import dev.parley.client.history.LocalHistory;
import dev.parley.crypto.SigningKey;
import dev.parley.node.FailureText;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code parley chat}: sends and reads messages through a node. */
@Command(
    name = "chat",
    description = "Send and read messages, interactively or with the commands below.")
final class ChatCommand implements Callable<Integer> {

  /** The subcommands; {@link Main} adds the ones it needs. */
  static final List<Class<?>> COMMANDS =
      List.of(
          SendCommand.class,
          ReadCommand.class,
          InboxCommand.class,
          MarkCommand.class,
          EventsCommand.class,
          SaveCommand.class,
          SearchCommand.class,
          ForgetCommand.class,
          GroupCommand.class,
          NameCommand.class,
          ChatKeysCommand.class,
          SafetyCommand.class);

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

  /** Connects as the key file's user. */
  BlockingClient open() {
    ClientOptions options = options();
    return BlockingClient.blocking(options, keyFile.deviceStore(options.key()));
  }

  BlockingClient openWithEvents() {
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
