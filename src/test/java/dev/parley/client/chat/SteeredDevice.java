package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;

import dev.parley.base.Malformed;
import dev.parley.cli.chat.interactive.InteractiveModel;
import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.SteeredHttp;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Poll;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.files.FileUpload;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.LinkPreview;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.store.MortalStorage;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.Mnemonic;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import io.vertx.core.Promise;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One run of a Java client in a random history, until it is killed. It drives a {@link ChatModel}
 * and a {@link BackgroundFetch} as the terminal does. But its user can look at a chat without
 * marking it as read. {@code src/test/web/histories/java-client.ts} is the other side.
 */
final class SteeredDevice implements ChatModel.Listener {

  private static final long TICK_MS = 15_000;
  private static final int JOIN_ATTEMPTS = 5;
  private static final LinkOptions LINK = new LinkOptions(1_000, Duration.ofDays(30));

  /** These pass in real time, and no request of a history hangs. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final SteeredDevices all;
  private final int id;
  private final Path folder;
  private final URI home;
  private final String proxy;

  /** How many commands wait until the client is at rest. */
  private final AtomicInteger resting = new AtomicInteger();

  // These are null until the device has an account.
  private volatile MortalStorage storage;
  private volatile SteeredHttp http;
  private volatile ChatClient client;
  private volatile ChatModel model;
  private volatile BackgroundFetch fetch;

  private volatile long clockErrorMs;
  private volatile boolean isStarted;
  private volatile boolean isDead;
  private volatile Chat lastOpened;
  private JsonObject toldState;

  SteeredDevice(SteeredDevices all, int id, JsonObject settings) throws IOException {
    this.all = all;
    this.id = id;
    this.folder = Path.of(settings.getString("folder"));
    this.home = URI.create(settings.getString("home"));
    this.proxy = settings.getString("proxy");
    this.clockErrorMs = settings.getLong("clockErrorMs");
    if (Files.exists(wordsFile())) {
      open(Mnemonic.parse(Files.readString(wordsFile())));
      start();
    }
  }

  /** It stands for the key file, which would take long to decrypt. */
  private Path wordsFile() {
    return folder.resolve("words");
  }

  private void open(Mnemonic words) throws IOException {
    Files.writeString(wordsFile(), words.words());
    ClientOptions options =
        ClientOptions.of(home, words.key(0))
            .withTimeouts(TIMEOUT, TIMEOUT)
            .withClock(() -> Instant.ofEpochMilli(all.nowMs() + clockErrorMs));
    storage = new MortalStorage(folder, options.key(), this::died);
    http = new SteeredHttp(all.vertx, options, proxy, all::pause);
    client = ChatClient.of(http.client(), storage.storage());
    model = new ChatModel(client, this::runOnModel, this, true);
    fetch = new BackgroundFetch(model, period -> {});
  }

  private void start() {
    isStarted = true;
    fetch.start();
    model.start();
    tickLater();
  }

  private void tickLater() {
    all.pause(TICK_MS).onComplete(paused -> runOnModel(this::tick));
  }

  private void tick() {
    model.tick();
    fetch.tick();
    tickLater();
  }

  private void runOnModel(Runnable task) {
    all.loop.runOnContext(
        turn -> {
          if (isDead) {
            return;
          }
          try {
            task.run();
            tellState();
          } catch (RuntimeException e) {
            tell("error", SteeredDevices.traceOf(e));
          }
        });
  }

  private void tellState() {
    JsonObject state = PageJson.state(model, fetch);
    if (!state.equals(toldState)) {
      toldState = state;
      tell("state", state);
    }
  }

  private void tell(String name, Object news) {
    all.tell(JsonObject.of("client", id, name, news));
  }

  boolean isIdle() {
    return http == null || http.isIdle() && resting.get() == 0;
  }

  private void died() {
    isDead = true;
    tell("hasDied", true);
    http.client().close();
  }

  /** Nothing that the client does from now on reaches the disk or a node. */
  void kill() throws SQLException {
    isDead = true;
    if (storage != null) {
      storage.kill();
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

  /** It runs as a procedure of the client. */
  private Object act(String name, JsonObject command) throws IOException {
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
        return onModel(() -> model.chats().with(new Recipient.Peer(person)))
            .recipient()
            .chat(client.address())
            .toHex();
      }
      case "createGroup" -> {
        return createGroup(command);
      }
      case "createListed" -> {
        String title = command.getString("title");
        Hash made = await(client.network().createListed(ChatKind.GROUP, title, true, false)).chat();
        show(made);
        return made.toHex();
      }
      case "joinListed" -> {
        if (!await(client.network().tryToJoinListed(chat))) {
          throw new NotOffered();
        }
        show(chat);
      }
      case "open" -> {
        return open(chat);
      }
      case "scrollThrough" -> {
        return scrollThrough(chat);
      }
      case "join" -> join(JoinLink.parse(command.getString("link")), command.getString("name"));
      case "expel" -> await(client.network().removeAlone(person));
      case "rename" ->
          changeGroup(chat, client.groups().setTitle(chat, command.getString("title")));
      case "add" -> changeGroup(chat, client.groups().add(chat, person, Role.MEMBER));
      case "remove" -> changeGroup(chat, client.groups().remove(chat, person));
      case "pin" ->
          changeGroup(
              chat,
              client.pin(chat, Hash.parse(command.getString("id"))).recover(SteeredDevice::gone));
      case "unpin" -> changeGroup(chat, client.unpin(chat, Hash.parse(command.getString("id"))));
      case "leave" -> await(client.groups().leave(chat));
      case "markRead" -> markRead(chat);
      default -> write(chat, writing(name, command));
    }
    return null;
  }

  private <T> T onModel(Supplier<T> work) {
    Promise<T> result = Promise.promise();
    model.execute(
        () -> {
          try {
            T value = work.get();
            tellState();
            result.complete(value);
          } catch (RuntimeException e) {
            result.fail(e);
          }
        });
    return await(result.future());
  }

  /** Gives the model a task, and waits until the client can do no more without a pause. */
  private void finish(Runnable task) {
    resting.incrementAndGet();
    try {
      model.execute(task);
      boolean isAtRest = false;
      while (!isAtRest && !isDead) {
        isAtRest = await(all.isAtRest(http::isIdle));
      }
    } finally {
      resting.decrementAndGet();
    }
  }

  /** Null if the list lacks it. Call it on the model's thread. */
  private Chat listed(Hash chat) {
    return model.chats().sorted().stream()
        .filter(one -> one.recipient().chat(client.address()).equals(chat))
        .findFirst()
        .orElse(null);
  }

  private void join(JoinLink link, String name) {
    LinkPreview joined = isStarted ? await(client.links().join(link)) : joinAsNewcomer(link, name);
    if (joined.group() != null) {
      onModel(() -> model.joined(new Recipient.Group(joined.group().chat())));
    }
  }

  /** As {@code parley chat join}, which its user repeats if an answer is lost. */
  private LinkPreview joinAsNewcomer(JoinLink link, String name) {
    for (int attempt = 1; ; attempt++) {
      try {
        LinkPreview joined = await(client.links().join(link));
        await(client.encrypted().keys().restore());
        await(client.encrypted().setName(name));
        start();
        return joined;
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
    onModel(() -> model.created(created, ChatKind.GROUP, title));
    return created.chat().toHex();
  }

  private void show(Hash listed) {
    model.execute(() -> model.loadGroup(model.joined(new Recipient.Group(listed))));
  }

  private void changeGroup(Hash group, Future<Receipt> change) {
    await(change);
    model.execute(() -> model.chats().find(new Recipient.Group(group)).ifPresent(model::loadGroup));
  }

  private JsonObject open(Hash chatId) {
    Chat chat = onModel(() -> listed(chatId));
    if (chat != null && chat != lastOpened) {
      load(chat);
    }
    return chat == null ? null : onModel(() -> PageJson.chat(chat));
  }

  /** What {@link ChatModel#open} loads. */
  private void load(Chat chat) {
    lastOpened = chat;
    finish(
        () -> {
          model.loader.loadNewest(chat);
          model.loadGroup(chat);
        });
  }

  private JsonObject scrollThrough(Hash chatId) {
    Chat chat = onModel(() -> listed(chatId));
    StoreView stored = client.reader().view();
    ConversationPage.Preview last =
        stored.row(client.storage().chats().get(chat.recipient())).last();
    JsonObject row = onModel(() -> PageJson.row(chat)).put("last", PageJson.preview(last));
    load(chat);
    for (int pages = 0; pages < Chat.MAX_ENTRIES / 100 && onModel(chat::hasEarlier); pages++) {
      finish(() -> model.loadEarlier(chat));
    }
    lastOpened = null;
    JsonObject files = new JsonObject();
    for (ChatMessage message : onModel(() -> List.copyOf(chat.entries()))) {
      if (!message.isPending() && !message.files().isEmpty()) {
        Future<byte[]> read =
            client.files().read(message.downloads().get(0).retryFor(Duration.ZERO));
        files.put(
            message.id().toHex(),
            await(
                read.map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                    .otherwise(Throwable::toString)));
      }
    }
    return onModel(() -> PageJson.chat(chat)).put("row", row).put("files", files);
  }

  private void markRead(Hash chatId) {
    Chat chat = onModel(() -> listed(chatId));
    load(chat);
    finish(() -> model.markAllRead(chat));
  }

  /** What puts a text or a change into the outbox. */
  private Predicate<Chat> writing(String name, JsonObject command) throws IOException {
    Hash target = command.containsKey("id") ? Hash.parse(command.getString("id")) : null;
    return switch (name) {
      case "send" -> {
        Outgoing text = outgoing(command);
        yield chat -> model.send(chat, text);
      }
      case "sendPoll" -> {
        List<String> options =
            command.getJsonArray("options").stream().map(Object::toString).toList();
        Poll poll =
            Poll.of(command.getString("text"), options).withSeveral(command.getBoolean("several"));
        yield chat -> model.send(chat, Outgoing.of(poll));
      }
      case "vote" -> {
        List<Integer> options =
            command.getJsonArray("options").stream().map(Integer.class::cast).toList();
        yield chat ->
            chat.entry(target)
                .filter(it -> it.poll() != null && model.vote(chat, it, options))
                .isPresent();
      }
      case "edit" ->
          chat ->
              chat.entry(target)
                  .filter(it -> model.edit(chat, it, command.getString("text"), Markup.NONE))
                  .isPresent();
      case "react" ->
          chat ->
              chat.entry(target)
                  .filter(it -> model.react(chat, it, command.getString("emoji")))
                  .isPresent();
      case "delete" ->
          chat -> chat.entry(target).filter(it -> model.delete(chat, List.of(it))).isPresent();
      case "setTimer" ->
          chat -> model.setTimer(chat, Duration.ofSeconds(command.getLong("seconds")));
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

  /** Returns when the outbox has stored it. */
  private void write(Hash chatId, Predicate<Chat> writing) {
    await(
        onModel(
            () -> {
              Chat chat = listed(chatId);
              return chat != null && writing.test(chat)
                  ? model.outbox.stored()
                  : Future.failedFuture(new NotOffered());
            }));
  }

  private static Future<Receipt> gone(Throwable failure) {
    return Future.failedFuture(failure instanceof Malformed ? new NotOffered() : failure);
  }

  /** The chat or the message is gone, or the outbox is full. */
  private static final class NotOffered extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** Whether a fault of the history can explain a failure. */
  static boolean isExpected(Throwable failure) {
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
  public void connected() {
    fetch.connected();
    joinDue();
  }

  @Override
  public void applied(ChatEvent event) {
    if (InteractiveModel.mayMakeGroupsDue(event, client.address())) {
      joinDue();
    }
  }

  private void joinDue() {
    model.use(
        client.network().joinDue(), all -> all.forEach(one -> show(one.chat())), failure -> {});
  }

  @Override
  public void refused(Chat chat, Outgoing message, Throwable failure) {
    tell(
        "refused",
        PageJson.refused(
            chat.recipient().chat(client.address()), client.address(), message, failure));
  }

  @Override
  public void refusedChange(Chat chat, Content change, Throwable failure) {
    tell("notice", "gives up " + change + ": " + failure);
  }

  @Override
  public void rejectedEvent(String reason) {
    tell("error", "it rejects an event: " + reason);
  }

  @Override
  public void failed(Throwable failure) {
    if (!isExpected(failure)) {
      tell("error", SteeredDevices.traceOf(failure));
    }
  }
}
