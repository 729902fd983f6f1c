package dev.parley.client.histories;

import static dev.parley.client.Procedures.await;

import dev.parley.base.MalformedException;
import dev.parley.cli.bot.EmbeddedGateway;
import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.SteeredHttp;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatPage;
import dev.parley.client.chat.GroupDetails;
import dev.parley.client.chat.Outbox;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.chat.ReadResult;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Poll;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.files.FileUpload;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.store.MortalStorage;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.Mnemonic;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.json.ReuploadJson;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// One run of a Java client in a random history, until it is killed. It drives the public
/// [ChatClient] and [Outbox], as a bot or an embedding program does.
/// `src/test/web/support/histories/java-client.ts` is the other side.
final class SteeredDevice implements Outbox.Listener {

  private static final int PAGE_SIZE = 500;
  private static final int JOIN_ATTEMPTS = 5;
  private static final LinkOptions LINK = new LinkOptions(1_000, Duration.ofDays(30));

  /// These pass in real time, and no request of a history hangs.
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final SteeredDevices all;
  private final int id;
  private final Path folder;
  private final URI home;
  private final String proxy;
  private final boolean hasGateway;

  /// The dialogs that the user has started, which are not listed until they have a message.
  private final Map<Hash, Recipient> dialogs = new ConcurrentHashMap<>();

  private final Map<Hash, ChatMessage> shown = new ConcurrentHashMap<>();

  // These are null until the device has an account.
  private volatile MortalStorage storage;
  private volatile SteeredHttp http;
  private volatile ChatClientImpl client;
  private volatile Outbox outbox;
  private volatile ChatWatcher watcher;

  /// Null unless the device also runs the bot gateway.
  private volatile EmbeddedGateway gateway;

  private volatile long clockErrorMs;
  private volatile boolean isStarted;
  private volatile boolean isDead;

  SteeredDevice(SteeredDevices all, int id, JsonObject settings) throws IOException {
    this.all = all;
    this.id = id;
    this.folder = Path.of(settings.getString("folder"));
    this.home = URI.create(settings.getString("home"));
    this.proxy = settings.getString("proxy");
    this.hasGateway = settings.getBoolean("hasGateway");
    this.clockErrorMs = settings.getLong("clockErrorMs");
    if (Files.exists(wordsFile())) {
      open(Mnemonic.parse(Files.readString(wordsFile())));
      start();
    }
  }

  /// It stands for the key file, which would take long to decrypt.
  private Path wordsFile() {
    return folder.resolve("words");
  }

  private void open(Mnemonic words) throws IOException {
    Files.writeString(wordsFile(), words.words());
    InstantSource clock = () -> Instant.ofEpochMilli(all.nowMs() + clockErrorMs);
    ClientOptions options =
        ClientOptions.of(home, words.key(0)).withTimeouts(TIMEOUT, TIMEOUT).withClock(clock);
    storage = new MortalStorage(folder, options.key(), this::died);
    http = new SteeredHttp(all.vertx, options, proxy, all::pause);
    client = ChatClientImpl.of(http.client(), storage.storage());
    outbox = Outbox.create(client, this);
    watcher = new ChatWatcher(client, state -> tell("state", state), this::failed);
    if (hasGateway) {
      gateway = new EmbeddedGateway(all.vertx, client, storage.storage(), options.key(), clock);
    }
  }

  private void start() {
    isStarted = true;
    outbox.start().onFailure(this::failed);
    watcher.start(hasGateway ? gateway::add : _ -> {});
  }

  private void tell(String name, Object news) {
    all.tell(JsonObject.of("client", id, name, news));
  }

  boolean isIdle() {
    return http == null || http.isIdle();
  }

  private void died() {
    isDead = true;
    tell("hasDied", true);
    watcher.stop();
    http.client().close();
  }

  /// Nothing that the client does from now on reaches the disk or a node.
  void kill() throws SQLException {
    isDead = true;
    if (storage != null) {
      storage.kill();
      watcher.stop();
      http.client().close();
    }
  }

  Future<?> carryOut(JsonObject command) throws IOException {
    String name = command.getString("command");
    if (name.equals("setClockError")) {
      clockErrorMs = command.getLong("ms");
    } else if (name.equals("killAtWrite")) {
      if (storage != null) {
        storage.killAtWrite(command.getInteger("count"));
      }
    } else if (name.equals("signIn")) {
      Mnemonic words = Mnemonic.parse(command.getString("words"));
      open(words);
      OwnKeys.recover(storage.storage().keys(), words);
      start();
    } else {
      if (client == null) {
        Mnemonic words = Mnemonic.random(12, new SecureRandom());
        open(words);
        OwnKeys.create(storage.storage().keys(), words);
      }
      return http.client().procedures().spawn(() -> act(name, command));
    }
    return Future.succeededFuture();
  }

  /// It runs as a procedure of the client.
  private Object act(String name, JsonObject command) throws IOException, InterruptedException {
    Hash chat = command.containsKey("chat") ? Hash.parse(command.getString("chat")) : null;
    Address person =
        command.containsKey("person") ? Address.parse(command.getString("person")) : null;
    switch (name) {
      case "account" -> {
        return isStarted
            ? JsonObject.of(
                "address",
                client.address().toString(),
                "recoveryWords",
                Files.readString(wordsFile()))
            : null;
      }
      case "makeLink" -> {
        return await(
                chat == null
                    ? client.links().forNetwork(LINK)
                    : client.links().forGroup(chat, LINK))
            .link()
            .url();
      }
      case "startDialog" -> {
        Recipient dialog = new Recipient.Peer(person);
        dialogs.put(dialog.chat(client.address()), dialog);
        return dialog.chat(client.address()).toHex();
      }
      case "createGroup" -> {
        return createGroup(command);
      }
      case "createListed" -> {
        String title = command.getString("title");
        Hash made = await(client.network().createListed(ChatKind.GROUP, title, true, false)).chat();
        relist();
        return made.toHex();
      }
      case "joinListed" -> {
        if (!await(client.network().tryToJoinListed(chat))) {
          throw new NotOffered();
        }
        relist();
      }
      case "open" -> {
        return find(chat).map(found -> describe(found, messages(found))).orElse(null);
      }
      case "storedOps" -> {
        return storedOps(command.getJsonArray("groups"));
      }
      case "storedText" -> {
        return storage.readableMessages();
      }
      case "botMessages" -> {
        return gateway.pollMessages();
      }
      case "scrollThrough" -> {
        return scrollThrough(chat);
      }
      case "blocked" -> {
        relist();
        return new JsonArray(await(client.blocked()).stream().map(Address::toString).toList());
      }
      case "search" -> {
        return search(command.getString("words"), chat, person);
      }
      case "block", "unblock" -> {
        await(name.equals("block") ? client.block(person) : client.unblock(person));
        relist();
      }
      case "join" -> join(JoinLink.parse(command.getString("link")), command.getString("name"));
      case "expel" -> await(client.network().removeAlone(person));
      case "rename" -> await(client.groups().setTitle(chat, command.getString("title")));
      case "add" -> await(client.groups().add(chat, person, Role.MEMBER));
      case "setRole" -> {
        Role role = command.getString("role").equals("admin") ? Role.ADMIN : Role.MEMBER;
        await(client.groups().add(chat, person, role));
      }
      case "remove" -> await(client.groups().remove(chat, person));
      case "pin" ->
          await(client.pin(chat, Hash.parse(command.getString("id"))).recover(SteeredDevice::gone));
      case "unpin" -> await(client.unpin(chat, Hash.parse(command.getString("id"))));
      case "leave" -> await(client.groups().leave(chat));
      case "markRead" -> markRead(find(chat).orElseThrow());
      default -> await(enqueue(find(chat).orElseThrow(NotOffered::new), name, command));
    }
    return null;
  }

  private void join(JoinLink link, String name) {
    if (isStarted) {
      await(client.join(link).recover(SteeredDevice::gone));
    } else {
      joinAsNewcomer(link, name);
    }
    relist();
  }

  /// As `parley chat join`, which its user repeats if an answer is lost.
  private void joinAsNewcomer(JoinLink link, String name) {
    for (int attempt = 1; ; attempt++) {
      try {
        await(client.join(link));
        await(client.publishKey());
        await(client.setName(name));
        start();
        return;
      } catch (UnconfirmedException | UnreachableException e) {
        if (attempt == JOIN_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private String createGroup(JsonObject command) {
    Map<Address, Role> members = new HashMap<>();
    command
        .getJsonArray("members")
        .forEach(one -> members.put(Address.parse(one.toString()), Role.MEMBER));
    String title = command.getString("title");
    Receipt created =
        await(
            client
                .groups()
                .create(ChatKind.GROUP, title, members, command.getBoolean("hasHistory")));
    relist();
    return created.chat().toHex();
  }

  private void relist() {
    await(watcher.list().otherwiseEmpty());
  }

  private JsonObject storedOps(JsonArray groups) {
    JsonObject ops = new JsonObject();
    groups.forEach(group -> ops.put(group.toString(), opsOf(Hash.parse(group.toString()))));
    Hash roster = client.encrypted().knownNetwork();
    return roster == null ? ops : ops.put("roster", opsOf(roster));
  }

  private JsonArray opsOf(Hash chat) {
    return new JsonArray(
        storage.storage().groups().ops(chat).stream()
            .map(op -> JsonTrees.of(ReuploadJson::writeOp, op))
            .toList());
  }

  private Optional<Recipient> find(Hash chat) {
    return watcher.find(chat).or(() -> Optional.ofNullable(dialogs.get(chat)));
  }

  /// Returns all messages of a chat, oldest first; none if the device has none and is offline.
  private List<ChatMessage> messages(Recipient chat) {
    List<ChatMessage> messages = new ArrayList<>();
    String cursor = null;
    do {
      ReadResult<ChatPage> answer =
          await(
              client
                  .messages(chat, MessageFilter.latest(PAGE_SIZE).next(cursor))
                  .onFailure(this::failed)
                  .otherwiseEmpty());
      if (answer == null) {
        break;
      }
      messages.addAll(answer.page().messages());
      cursor = answer.page().next();
    } while (cursor != null);
    return messages.stream().sorted().toList();
  }

  private JsonObject describe(Recipient chat, List<ChatMessage> messages) {
    messages.forEach(message -> shown.put(message.id(), message));
    GroupDetails group =
        chat instanceof Recipient.Group it
            ? await(client.knownGroup(it.chat())).orElse(null)
            : null;
    List<Outbox.Entry> queued =
        await(outbox.entries()).stream().filter(entry -> entry.chat().equals(chat)).toList();
    return PageJson.chat(client.address(), group, messages, queued);
  }

  private JsonObject scrollThrough(Hash chatId) {
    Recipient chat = find(chatId).orElseGet(() -> new Recipient.Group(chatId));
    JsonObject row =
        await(watcher.list()).page().conversations().stream()
            .filter(one -> one.chat().equals(chatId))
            .map(PageJson::row)
            .findFirst()
            .orElse(null);
    if (chat instanceof Recipient.Group) {
      // Fetches the renewals of old pins. A former member is refused.
      await(client.pinned(chatId).otherwiseEmpty());
    }
    List<ChatMessage> messages = messages(chat);
    JsonObject files = new JsonObject();
    for (ChatMessage message : messages) {
      if (!message.files().isEmpty()) {
        Future<byte[]> read = client.read(message.downloads().getFirst().retryFor(Duration.ZERO));
        files.put(
            message.id().toHex(),
            await(
                read.map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                    .otherwise(Throwable::toString)));
      }
    }
    return describe(chat, messages).put("row", row).put("files", files);
  }

  private JsonObject search(String words, Hash chatId, Address author) {
    Recipient chat = chatId == null ? null : find(chatId).orElse(new Recipient.Group(chatId));
    ChatPage page = await(client.search(words, chat, author, MessageFilter.latest(PAGE_SIZE)));
    List<JsonObject> hits =
        page.messages().stream().map(one -> PageJson.hit(client.address(), one)).toList();
    return JsonObject.of("hits", hits, "isCapped", page.next() != null);
  }

  private void markRead(Recipient chat) {
    messages(chat).stream()
        .mapToLong(ChatMessage::hlc)
        .max()
        .ifPresent(newest ->
            await(client.markRead(chat, newest).onFailure(this::failed).otherwiseEmpty()));
    relist();
  }

  private Future<Outbox.Entry> enqueue(Recipient chat, String name, JsonObject command)
      throws IOException {
    Hash target = command.containsKey("id") ? Hash.parse(command.getString("id")) : null;
    String text = command.getString("text");
    return switch (name) {
      case "send" -> outbox.add(chat, outgoing(command));
      case "sendPoll" -> {
        List<String> options =
            command.getJsonArray("options").stream().map(Object::toString).toList();
        yield outbox.add(
            chat, Outgoing.of(Poll.of(text, options).withSeveral(command.getBoolean("several"))));
      }
      case "vote" -> {
        List<Integer> options =
            command.getJsonArray("options").stream().map(Integer.class::cast).toList();
        yield outbox.add(chat, Content.Vote.of(target, options, shown.get(target).poll().hash()));
      }
      case "edit" -> outbox.add(chat, Content.Edit.of(target, text, Markup.NONE));
      case "react" -> outbox.add(chat, Content.Reaction.of(target, command.getString("emoji")));
      case "delete" -> outbox.add(chat, new Content.Delete(List.of(target)));
      case "setTimer" ->
          outbox.add(chat, new Content.Timer(Duration.ofSeconds(command.getLong("seconds"))));
      default -> throw new IllegalArgumentException("there is no command " + name);
    };
  }

  private Outgoing outgoing(JsonObject command) throws IOException {
    Outgoing text = Outgoing.of(command.getString("text"));
    if (command.containsKey("replyTo")) {
      text = text.withReplyTo(Hash.parse(command.getString("replyTo")));
    }
    if (command.containsKey("file")) {
      Path file = Files.createTempFile(folder, "notes", ".txt");
      text = text.withFile(FileUpload.of(Files.writeString(file, command.getString("file"))));
    }
    return text;
  }

  private static <T> Future<T> gone(Throwable failure) {
    return Future.failedFuture(
        failure instanceof RefusedException || failure instanceof MalformedException
            ? new NotOffered()
            : failure);
  }

  /// The chat or the message is gone.
  private static final class NotOffered extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /// Whether a fault of the history can explain a failure.
  static boolean isExpected(Throwable failure) {
    if (failure instanceof RefusedException refused) {
      return refused.reason() == RefusedException.Reason.CONFLICT;
    }
    return Stream.of(
            ApiException.class,
            UnreachableException.class,
            UnconfirmedException.class,
            LinkRefusedException.class,
            NoEncryptionException.class,
            MissingKeysException.class,
            NotOffered.class)
        .anyMatch(type -> type.isInstance(failure));
  }

  @Override
  public void sent(Outbox.Entry entry, Hash messageId) {
    if (watcher.find(entry.chat().chat(client.address())).isEmpty()) {
      watcher.refresh();
    }
  }

  @Override
  public void delayed(Outbox.Entry entry, Throwable cause) {
    failed(cause);
  }

  @Override
  public void rejected(Outbox.Entry entry, Throwable cause) {
    if (entry.content() instanceof Content.Text) {
      tell("refused", PageJson.rejected(client.address(), entry, cause));
    } else {
      tell("notice", "gives up " + entry.content() + ": " + cause);
    }
  }

  private void failed(Throwable failure) {
    if (!isDead && !isExpected(failure)) {
      tell("error", SteeredDevices.traceOf(failure));
    }
  }
}
