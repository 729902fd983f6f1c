package dev.parley.cli.chat;

import dev.parley.cli.chat.text.ListedGroupText;
import dev.parley.cli.key.DefaultNode;
import dev.parley.cli.key.UserKeyFile;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.LineConsole;
import dev.parley.cli.shell.Printable;
import dev.parley.client.ClientOptions;
import dev.parley.client.Receipt;
import dev.parley.client.Sent;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ReadResult;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/// `parley chat`: sends and reads messages through a node.
public final class ChatCommand extends Command implements Callable<Integer> {

  static final String RECIPIENT = "CHAT";

  private static final String DEVICE_NAME = System.getProperty("os.name") + " (Terminal)";

  private final UserKeyFile keyFile = new UserKeyFile(this);
  private final Argument<List<URI>> nodes =
      repeatableOption(
              "--node",
              "URL",
              URI.class,
              "The node, by default PARLEY_NODE, the one that `join` has remembered, or "
                  + DefaultNode.LOCAL
                  + ".",
              "Repeatable: if a node fails, the next one is used.")
          .inherited();
  private final Argument<Boolean> json = jsonLinesFlag().inherited();

  private final Argument<Boolean> keepUnread =
      flag("--keep-unread", "In the interactive chat, don't mark messages as read.");

  public ChatCommand() {
    super(
        "Send and read messages, interactively or with the commands below.",
        "A CHAT, GROUP or PERSON is a name, an address or a chat id. An ambiguous name is refused.");
    subcommand("send", () -> new SendCommand(this));
    subcommand("read", () -> new ReadCommand(this));
    subcommand("react", () -> new ReactCommand(this));
    subcommand("edit", () -> new EditCommand(this));
    subcommand("delete", () -> new DeleteCommand(this));
    subcommand("poll", () -> new PollCommand(this));
    subcommand("vote", () -> new VoteCommand(this));
    subcommand("timer", () -> new TimerCommand(this));
    subcommand("inbox", () -> new InboxCommand(this));
    subcommand("mark", () -> new MarkCommand(this));
    subcommand("events", () -> new EventsCommand(this));
    subcommand("save", () -> new SaveCommand(this));
    subcommand("search", () -> new SearchCommand(this));
    subcommand("fetch", () -> new FetchCommand(this));
    subcommand("block", () -> new BlockCommand(this));
    subcommand("unblock", () -> new UnblockCommand(this));
    subcommand("pin", () -> PinCommand.pin(this));
    subcommand("unpin", () -> PinCommand.unpin(this));
    subcommand("group", () -> new GroupCommand(this));
    subcommand("groups", () -> new GroupsCommand(this));
    subcommand("join", () -> new JoinCommand(this));
    subcommand("name", () -> new NameCommand(this));
    subcommand("picture", () -> PictureCommand.ofUser(this));
    subcommand("keys", () -> new ChatKeysCommand(this));
    subcommand("safety", () -> new SafetyCommand(this));
    subcommand("newkeys", () -> new NewKeysCommand(this));
  }

  @Override
  public Integer call() throws InterruptedException {
    try (BlockingClient link = BlockingClient.open(options(), storage())) {
      // Only the interactive chat registers as a device. A script may start with new files each
      // time, and would flood the list.
      link.await(link.chat().devices().listThisDevice(DEVICE_NAME).otherwiseEmpty());
      autoJoin(link);
      BooleanSupplier sendsReceipts = () -> !keepUnread.get() && link.settings().readReceipts();
      try (LineConsole console = LineConsole.multiline(this, LineChat.COMMANDS)) {
        return new LineChat(
                link.chat(),
                console,
                new ChatFormat(link),
                sendsReceipts,
                link.chat().network()::autoJoin)
            .run();
      }
    }
  }

  /// Prints a warning if a read has fallen back to local data.
  void explain(ReadResult<?> answer) {
    ChatFormat.warning(answer).ifPresent(err()::println);
  }

  /// Joins the listed groups that are due. After a failure, the next `inbox` tries again.
  void autoJoin(BlockingClient link) {
    link.await(link.chat().network().autoJoin().otherwise(List.of()))
        .forEach(group -> err().println(ListedGroupText.joined(group)));
  }

  BlockingClient open() {
    return BlockingClient.blocking(options(), storage()).reportingTo(err());
  }

  /// Connects with an event loop, which event streams and concurrent file transfers need.
  BlockingClient openWithEventLoop() {
    return BlockingClient.open(options(), storage()).reportingTo(err());
  }

  /// Connects as the key file's user, with another default node.
  BlockingClient open(URI node) {
    return BlockingClient.blocking(options(() -> Optional.of(node), key()), storage());
  }

  /// Connects with a throwaway key, so that no key file is needed.
  BlockingClient openAnonymously(URI node) {
    return BlockingClient.blocking(options(() -> Optional.of(node), SigningKey.random()));
  }

  /// Returns the user's local storage, without connecting to a node.
  ChatStorage storage() {
    return keyFile.account().storage();
  }

  UserKeyFile keyFile() {
    return keyFile;
  }

  /// Changes the shared settings. If no node is reachable, a later command syncs the change.
  void share(Function<ChatClientImpl, Future<?>> change) {
    try (BlockingClient link = open()) {
      link.await(change.apply(link.chat()));
      warnIfUnsent(link);
    }
  }

  void warnIfUnsent(BlockingClient link) {
    if (link.settings().hasUnsent()) {
      err()
          .println(
              "It holds here, but your other devices could not be told yet. `parley chat inbox` tries again.");
    }
  }

  /// Returns the signing key, asking for its passphrase at most once.
  SigningKey key() {
    return keyFile.account().key();
  }

  private ClientOptions options() {
    return options(() -> keyFile.account().node(), key());
  }

  private ClientOptions options(Supplier<Optional<URI>> byDefault, SigningKey signer) {
    List<URI> urls = nodes.get().isEmpty() ? List.of(DefaultNode.of(this, byDefault)) : nodes.get();
    try {
      return ClientOptions.of(urls, signer);
    } catch (IllegalArgumentException e) {
      throw wrongUsage(e.getMessage(), e);
    }
  }

  boolean json() {
    return json.get();
  }

  /// Prints the receipt of a message, and warns if it is not encrypted for all its readers.
  void print(Sent sent) {
    if (json.get()) {
      JsonObject line = ChatJson.receipt(sent.receipt()).put("encrypted", sent.isEncrypted());
      out().println(line.put("excluded", EncryptionFormat.list(sent.excluded())).encode());
      return;
    }
    print(sent.receipt());
    EncryptionFormat.remarks(sent).forEach(err()::println);
  }

  void print(Receipt receipt) {
    out().println(json.get() ? ChatJson.receipt(receipt).encode() : ChatFormat.receipt(receipt));
  }

  /// Prints a result for scripts if `--json` is given, and otherwise for people.
  void print(JsonObject forScripts, Object forPeople) {
    out().println(json.get() ? Printable.json(forScripts) : forPeople);
  }
}
