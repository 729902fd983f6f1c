package dev.parley.cli.chat;

import dev.parley.cli.chat.screen.ChatSetting;
import dev.parley.cli.key.UserKeyFile;
import dev.parley.client.ClientOptions;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatStorage;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.client.history.Answer;
import dev.parley.crypto.SigningKey;
import dev.parley.shell.Argument;
import dev.parley.shell.BlockingClient;
import dev.parley.shell.Command;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** {@code parley chat}: sends and reads messages through a node. */
public final class ChatCommand extends Command implements Callable<Integer> {

  static final String RECIPIENT = "PEER_OR_GROUP";

  private static final URI DEFAULT_NODE = URI.create("http://127.0.0.1:3000");

  private final UserKeyFile keyFile = new UserKeyFile(this);
  private final Argument<List<URI>> nodes =
      repeatableOption(
              "--node",
              "URL",
              URI.class,
              "The node, by default " + DEFAULT_NODE + ".",
              "Repeatable: if a node fails, the next one is used.")
          .inherited();
  private final Argument<Boolean> json = jsonLinesFlag().inherited();
  private final InteractiveChat interactive = new InteractiveChat(this);

  private SigningKey key;

  public ChatCommand() {
    super("Send and read messages, interactively or with the commands below.");
    subcommand("send", () -> new SendCommand(this));
    subcommand("read", () -> new ReadCommand(this));
    subcommand("react", () -> new ReactCommand(this));
    subcommand("edit", () -> new EditCommand(this));
    subcommand("delete", () -> new DeleteCommand(this));
    subcommand("forward", () -> new ForwardCommand(this));
    subcommand("timer", () -> new TimerCommand(this));
    subcommand("inbox", () -> new InboxCommand(this));
    subcommand("mark", () -> new MarkCommand(this));
    subcommand("events", () -> new EventsCommand(this));
    subcommand("save", () -> new SaveCommand(this));
    subcommand("search", () -> new SearchCommand(this));
    subcommand("fetch", () -> new FetchCommand(this));
    subcommand("export", () -> new ChatExportCommand(this));
    subcommand("backup", () -> new ChatBackupCommand(this));
    subcommand("restore", () -> new ChatRestoreCommand(this));
    subcommand("forget", () -> new ForgetCommand(this));
    subcommand("block", () -> new BlockCommand(this));
    subcommand("unblock", () -> new UnblockCommand(this));
    subcommand("mute", () -> new ChatSettingCommand(this, ChatSetting.MUTE));
    subcommand("unmute", () -> new ChatSettingCommand(this, ChatSetting.UNMUTE));
    subcommand("pin", () -> new ChatSettingCommand(this, ChatSetting.PIN));
    subcommand("unpin", () -> new ChatSettingCommand(this, ChatSetting.UNPIN));
    subcommand("nickname", () -> new NicknameCommand(this));
    subcommand("receipts", () -> new ReceiptsCommand(this));
    subcommand("devices", () -> new DevicesCommand(this));
    subcommand("group", () -> new GroupCommand(this));
    subcommand("join", () -> new JoinCommand(this));
    subcommand("name", () -> new NameCommand(this));
    subcommand("picture", () -> PictureCommand.ofUser(this));
    subcommand("keys", () -> new ChatKeysCommand(this));
    subcommand("safety", () -> new SafetyCommand(this));
    subcommand("lost", () -> new LostCommand(this));
    subcommand("newkeys", () -> new NewKeysCommand(this));
  }

  @Override
  public Integer call() throws InterruptedException, IOException {
    return interactive.run(options(), storageWithHistory());
  }

  /** Prints a warning if the answer comes from the local history only, or could not be saved. */
  void explain(Answer<?> answer) {
    ChatFormat.warning(answer).ifPresent(err()::println);
  }

  /** Connects as the key file's user. */
  BlockingClient open() {
    return BlockingClient.blocking(options(), storage()).reportingTo(err());
  }

  /** The same with an event loop, so that several pieces of a file are in flight. */
  BlockingClient openForFiles() {
    return BlockingClient.open(options(), storage()).reportingTo(err());
  }

  /** The same with another default for the node. */
  BlockingClient open(URI node) {
    return BlockingClient.blocking(options(node, key()), storage());
  }

  /** The same with a throwaway key, so it needs no key file. */
  BlockingClient openAnonymously(URI node) {
    return BlockingClient.blocking(options(node, SigningKey.random()));
  }

  /** Connects, and keeps the messages that are read. */
  BlockingClient openWithHistory() {
    return BlockingClient.blocking(options(), storageWithHistory()).reportingTo(err());
  }

  /** The same with another default for the node. */
  BlockingClient openWithHistory(URI node) {
    return BlockingClient.blocking(options(node, key()), storageWithHistory());
  }

  /** Connects with the history, so that a delete that arrives erases its message there. */
  BlockingClient openWithEvents() {
    return BlockingClient.open(options(), storageWithHistory());
  }

  /** Deletes what this device has kept of a chat, or of all chats if {@code with} is null. */
  void forget(Recipient with) throws IOException {
    ChatStorage storage = storageWithHistory();
    if (with == null) {
      storage.history().forgetAll();
      storage.groups().forgetAll();
      return;
    }
    storage.history().forget(with);
    if (with instanceof Recipient.Group group) {
      storage.groups().forget(group.chat());
    }
  }

  /** What this device stores for the user, without the history. It needs no node. */
  ChatStorage storage() {
    return keyFile.storage(key());
  }

  UserKeyFile keyFile() {
    return keyFile;
  }

  /** Changes what the user's devices agree on. Without a node, a later command sends it. */
  void share(Function<ChatClient, Future<?>> change) {
    try (BlockingClient link = openWithHistory()) {
      link.await(change.apply(link.chat()));
      warnIfUnsent(link);
    }
  }

  void warnIfUnsent(BlockingClient link) {
    if (link.settings().hasUnsent()) {
      err()
          .println(
              "It holds here, but your other devices could not be told yet. `parley chat devices` tries again.");
      err().flush();
    }
  }

  ChatStorage storageWithHistory() {
    return storage().withHistory(keyFile.history(key()));
  }

  /** Asks for the passphrase once. */
  SigningKey key() {
    if (key == null) {
      key = keyFile.unlock();
    }
    return key;
  }

  private ClientOptions options() {
    return options(DEFAULT_NODE, key());
  }

  private ClientOptions options(URI byDefault, SigningKey signer) {
    try {
      return ClientOptions.of(nodes.get().isEmpty() ? List.of(byDefault) : nodes.get(), signer);
    } catch (IllegalArgumentException e) {
      throw wrongUsage(e.getMessage(), e);
    }
  }

  boolean json() {
    return json.get();
  }

  /** Prints the receipt of a message, and warns if it is not encrypted for all its readers. */
  void print(Sent sent) {
    if (json.get()) {
      JsonObject line = ChatJson.receipt(sent.receipt()).put("encrypted", sent.isEncrypted());
      out().println(line.put("excluded", EncryptionFormat.list(sent.excluded())).encode());
      out().flush();
      return;
    }
    print(sent.receipt());
    EncryptionFormat.remarks(sent).forEach(err()::println);
  }

  void print(Receipt receipt) {
    out().println(json.get() ? ChatJson.receipt(receipt).encode() : ChatFormat.receipt(receipt));
    out().flush();
  }
}
