package dev.parley.cli.bot;

import static java.util.Objects.requireNonNullElse;

import dev.parley.base.HostPort;
import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import dev.parley.base.failure.FailureText;
import dev.parley.cli.key.DefaultNode;
import dev.parley.cli.key.UserKeyFile;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.BlockingEvents;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.ShutdownHook;
import dev.parley.client.ClientOptions;
import dev.parley.client.chat.Account;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SharedRandom;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.Wallet;
import dev.parley.node.http.server.LocalMachine;
import dev.parley.protocol.Bytes;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley bot`: a gateway that holds a bot's key, and encrypts for programs that cannot.
public final class BotCommand extends Command implements Callable<Void> {

  private static final int PASSPHRASE_BYTES = 24;

  private final Argument<@Nullable Path> key =
      option(
              "--key",
              "FILE",
              Path.class,
              "The bot's own key file. With --join it is made if there is none.")
          .inherited();
  private final Argument<@Nullable Path> passphraseFile =
      option(
              "--passphrase-file",
              "FILE",
              Path.class,
              "A file whose first line is the passphrase. Without it and without PARLEY_PASSPHRASE, a new"
                  + " key gets a random one, in a file beside it.")
          .inherited();
  private final Argument<Boolean> json = jsonLinesFlag().inherited();
  private final Argument<@Nullable JoinLink> link =
      option(
              "--join",
              "LINK",
              JoinLink.class,
              "An invite link, in quotes. If it needs approval, the bot waits.")
          .parsedBy(JoinLink::parse);
  private final Argument<Boolean> replace =
      flag("--replace", "Accept a link that replaces the bot's lost key. Use a new key file.");
  private final Argument<List<String>> groups =
      repeatableOption("--group", "TITLE", String.class, "Join this listed group. Repeatable.");
  private final Argument<@Nullable String> name =
      option("--name", "NAME", String.class, "What people see as the bot's name.");
  private final Argument<@Nullable URI> node =
      option(
          "--node", "URL", URI.class, "The node, by default PARLEY_NODE, or the one of the link.");
  private final Argument<HostPort> listen =
      option(
              "--listen",
              "HOST:PORT",
              HostPort.class,
              "Where programs reach the gateway, by default 127.0.0.1:8081.")
          .byDefault("127.0.0.1:8081")
          .parsedBy(BotCommand::parseAddress);
  private final Argument<Boolean> quiet =
      flag(
          "--quiet",
          "Print neither the token nor the webhooks, for a service whose output is logged.");
  private final UserKeyFile keyFile = new UserKeyFile(this, this::keyPath, this::passphrasePath);

  public BotCommand() {
    super(
        "Run a bot for programs that speak Telegram's Bot API or Slack's webhooks.",
        "It prints the token of the API, and the webhook of each of the bot's groups.");

    subcommand("show", () -> new SecretsCommand.Show(this));
    subcommand("new-token", () -> new SecretsCommand.NewToken(this));
    subcommand("new-hook", () -> new SecretsCommand.NewHook(this));
  }

  private static HostPort parseAddress(String text) {
    return Optional.ofNullable(HostPort.parse(text))
        .orElseThrow(() -> new MalformedException("must be HOST:PORT, such as 127.0.0.1:8081"));
  }

  /// The gateway's stored state, which the subcommands also use. It needs no node.
  record Stored(Document root, TelegramIds numbers, Secrets secrets, SecretsPrinter printer) {}

  Stored stored() {
    Account account = keyFile.account();
    Document root = Document.rootIn(ChatStorageImpl.of(account.storage()));
    TelegramIds numbers = new TelegramIds(root, account.key());
    Secrets secrets = new Secrets(root, numbers.of(account.key().address()));
    return new Stored(
        root, numbers, secrets, new SecretsPrinter(out(), json.get(), root, numbers, secrets));
  }

  /// Returns the bot's key file. There is no default, so that a person's key is never marked as a
  /// bot by mistake.
  private Path keyPath() {
    if (key.get() == null) {
      throw wrongUsage("Missing required option: '--key=FILE'");
    }
    return key.get();
  }

  /// Returns the passphrase file, unless the passphrase comes from the environment or a prompt.
  private @Nullable Path passphrasePath() {
    if (passphraseFile.get() != null
        || terminal().environment(Account.PASSPHRASE_VARIABLE).isPresent()) {
      return passphraseFile.get();
    }
    Path beside = besideKey(".passphrase");
    return Files.exists(beside) || Files.notExists(keyPath()) ? beside : null;
  }

  /// Whether a gateway has made its files. Opening them earlier would create them, and if root does
  /// that, a service can never read them.
  boolean hasStarted() {
    return !Files.notExists(besideKey(".lock"));
  }

  private Path besideKey(String suffix) {
    return keyPath().resolveSibling(keyPath().getFileName() + suffix);
  }

  @Override
  public @Nullable Void call() throws IOException, InterruptedException {
    if (name.get() != null) {
      // Validates the name early, so that an invalid one does not waste the invite link.
      IdentityBlob.EMPTY.withName(name.get());
    }
    if (Files.notExists(keyPath())) {
      createKey();
    }
    Account account = keyFile.account();
    try (FileChannel _ = lock();
        BlockingClient client = BlockingClient.open(optionsFor(account), account.storage())) {
      Stored stored = stored();
      new Setup(client.chat(), stored.root, stored.secrets, err())
          .run(account, link.get(), replace.get(), name.get(), groups.get());
      serve(client, stored);
    }
    return null;
  }

  private void createKey() throws IOException {
    if (link.get() == null) {
      throw new Failure("there is no key file " + keyPath() + "; add --join LINK to make one");
    }
    Path beside = besideKey(".passphrase");
    if (beside.equals(passphrasePath()) && Files.notExists(beside)) {
      byte[] random = new byte[PASSPHRASE_BYTES];
      SharedRandom.INSTANCE.nextBytes(random);
      SecretFile.create(
          beside, (Bytes.of(random).toHex() + '\n').getBytes(StandardCharsets.US_ASCII));
    }
    // Uses the light key derivation for a generated passphrase, which is random.
    keyFile.create(
        SigningKey.random(),
        beside.equals(passphrasePath()) ? Wallet.Cost.LIGHT : Wallet.Cost.STANDARD);
    OwnKeys.create(keyFile.storage().keys(), SharedRandom.INSTANCE);
  }

  /// Takes a file lock, since two gateways would both send the queued messages. Closing the channel
  /// releases it.
  private FileChannel lock() throws IOException {
    FileChannel file =
        FileChannel.open(besideKey(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (file.tryLock() == null) {
      file.close();
      throw new Failure(
          "another `parley bot` runs with the key file "
              + keyPath()
              + "; stop it first, or give a second bot another --key and --listen");
    }
    return file;
  }

  private ClientOptions optionsFor(Account account) {
    Optional<URI> linked = Optional.ofNullable(link.get()).map(JoinLink::node);
    URI url =
        Optional.ofNullable(node.get())
            .orElseGet(() -> DefaultNode.of(this, () -> linked.or(account::node)));
    try {
      return ClientOptions.of(url, account.key());
    } catch (IllegalArgumentException e) {
      throw wrongUsage(e.getMessage(), e);
    }
  }

  /// Runs the gateway until an exception ends it.
  private void serve(BlockingClient client, Stored stored) throws InterruptedException {
    ChatClientImpl chat = client.chat();
    InstantSource clock = InstantSource.system();
    Updates updates = new Updates(stored.root);
    Receiver receiver = new Receiver(chat, stored.root, stored.secrets, updates, clock);
    BlockingEvents events = client.events(receiver.cursor());
    // Waits for the first event, after which no message is missed. This must precede sending, since
    // the newest stored message stands in for the time that an earlier version's cursor lacks.
    receiver.handle(events.next());
    SendQueue queue = new SendQueue(chat, stored.root, stored.numbers);
    // Shutdown can halt at once, since all accepted jobs are already persisted.
    try (ShutdownHook _ = new ShutdownHook(() -> Runtime.getRuntime().halt(0))) {
      TelegramJson objects = new TelegramJson(chat, stored.numbers, stored.secrets, clock);
      CommandMenu commands = new CommandMenu(chat, stored.root, objects);
      OutgoingWebhook webhook =
          new OutgoingWebhook(client.vertx(), stored.secrets, updates, objects, clock);
      TelegramApi telegram =
          new TelegramApi(
              chat, stored.numbers, stored.secrets, queue, updates, objects, commands, webhook);
      chat.encrypted().plain().procedures().start(() -> webhook.run(telegram::call));
      int port = deploy(client, new Gateway(listen.get(), chat, stored.secrets, queue, telegram));
      stored.printer.listensAt(listen.get().host(), port);
      stored.printer.printApi("ready", !quiet.get());
      for (boolean groupsMayHaveChanged = true;
          ;
          groupsMayHaveChanged = receiver.handle(events.next())) {
        if (groupsMayHaveChanged && !quiet.get()) {
          stored.printer.printNewHooks();
        }
      }
    }
  }

  private int deploy(BlockingClient client, Gateway gateway) {
    try {
      client.await(client.vertx().deployVerticle(gateway));
    } catch (RuntimeException e) {
      throw new Failure(
          "cannot listen on port "
              + listen.get().port()
              + ": "
              + FailureText.of(requireNonNullElse(e.getCause(), e))
              + "; choose another with --listen",
          e);
    }
    if (!LocalMachine.isHost(listen.get().host())) {
      err()
          .println(
              "The gateway speaks plain HTTP: others on its network can read the messages and the secrets.");
      err().flush();
    }
    return gateway.port();
  }
}
