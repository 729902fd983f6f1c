package dev.parley.client.chat;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatModel.Connection;
import dev.parley.client.devices.OwnDevice;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.store.History;
import dev.parley.client.store.Position;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Loads the data of a {@link ChatModel} on demand. */
final class Loader {

  private static final int REQUESTS = 30;
  private static final int MESSAGES = 100;
  private static final int GROUPS_WITH_MENTIONS = 20;

  /** The most members of a group whose names are fetched when it is opened. */
  private static final int MEMBERS = 500;

  private final ChatClient client;
  private final ChatModel model;
  private final boolean marksRead;

  /** Whether the conversations are being listed, and whether that has to be done once more. */
  private boolean isListing;

  private boolean listsAgain;

  /**
   * @param marksRead whether to publish the user's read positions
   */
  Loader(ChatModel model, boolean marksRead) {
    this.client = model.client;
    this.model = model;
    this.marksRead = marksRead;
  }

  /** Reads the shared settings, and loads again what they change. */
  void loadSettings() {
    // Answers can overtake each other, so the latest one is used.
    model.use(call(client.reader()::blocking), read -> apply(client.reader().lastBlocking()));
  }

  private void apply(Blocking blocking) {
    Set<Address> blocked = model.chats.blocked();
    boolean hasOtherBlocks = !blocking.users().equals(blocked);
    if (!hasOtherBlocks && blocking.settings() == model.chats.settings()) {
      return;
    }
    long newDevices = countNewDevices();
    boolean isStale = model.chats.apply(blocking);
    if (countNewDevices() > newDevices) {
      model.listener.newDevice();
    }
    model.names.setNicknames(blocking.settings().nicknames());
    if (hasOtherBlocks) {
      // No event has told of the new names of those who were blocked.
      blocked.forEach(model.names::forget);
      model.chats.block(blocking);
      learnNames(blocking.users());
    }
    if (hasOtherBlocks || isStale) {
      reload();
    }
  }

  private long countNewDevices() {
    return model.chats.settings().devices().stream().filter(OwnDevice::isNew).count();
  }

  private void reload() {
    if (model.connection == Connection.CONNECTING) {
      return;
    }
    refresh();
    if (model.chats.open() != null) {
      loadNewest(model.chats.open());
      loadGroup(model.chats.open());
    }
  }

  private <T> Future<T> call(Callable<T> procedure) {
    return client.encrypted().plain().procedures().call(procedure);
  }

  /**
   * Lists all accepted conversations and the latest requests again. A flood of events causes few
   * lists.
   */
  void refresh() {
    listsAgain = isListing;
    if (isListing) {
      return;
    }
    isListing = true;
    model.rows.listingBegins();
    // The user's own name is never shown, but somebody else may imitate it.
    learnNames(List.of(model.self));
    model.use(
        call(() -> new Conversations(client.reader()).acceptedAndRequests(REQUESTS)),
        lines -> {
          show(lines);
          listed();
        },
        failure -> {
          model.listener.failed(failure);
          listed();
        });
  }

  private void listed() {
    isListing = false;
    model.rows.listingEnds();
    if (listsAgain) {
      refresh();
    }
  }

  private void show(List<Conversation> lines) {
    model.chats.update(lines);
    // The user may have been removed from a group while no event could say so.
    Set<Recipient> listed = lines.stream().map(Conversation::recipient).collect(Collectors.toSet());
    model.chats.all().stream()
        .filter(
            chat -> chat.recipient instanceof Recipient.Group && !listed.contains(chat.recipient))
        .toList()
        .forEach(model.rows::update);
    findMentions(lines.stream().map(line -> model.chats.with(line.recipient())).toList());
    model.requests.check(
        lines.stream().filter(line -> !line.accepted()).map(Conversation::recipient).toList());
    learnNames(lines.stream().filter(line -> line.peer() != null).map(Conversation::peer).toList());
  }

  /** Loads the unread messages of the first groups that have some: no node sees a mention. */
  void findMentions(List<Chat> chats) {
    if (model.connection != Connection.LIVE) {
      return;
    }
    List<Chat> groups =
        chats.stream()
            .filter(chat -> chat.recipient instanceof Recipient.Group && chat != model.chats.open())
            .filter(chat -> chat.unread > 0 && !chat.isRequest())
            .limit(GROUPS_WITH_MENTIONS)
            .filter(chat -> chat.activity > chat.mentionsCheckedAt)
            .toList();
    for (Chat group : groups) {
      group.mentionsCheckedAt = group.activity;
      loadNewest(group);
    }
  }

  /** Opens a conversation and marks it as read. */
  void open(Chat chat) {
    model.chats.open(chat);
    if (chat.recipient instanceof Recipient.Peer peer) {
      learnNames(List.of(peer.address()));
    }

    chat.firstNew = chat.unread == 0 ? null : chat.firstNew;
    if (chat.loaded) {
      read(chat);
    }
    chat.show();
    loadNewest(chat);
    loadGroup(chat);
  }

  /** Loads the members, the title and the latest changes of a group. */
  void loadGroup(Chat chat) {
    if (chat.recipient instanceof Recipient.Group group) {
      model.use(client.group(group.chat()), details -> show(chat, details));
    }
  }

  /** Asks for the timer of a dialog. Without a connection it is the one that the device knows. */
  void loadTimer(Chat chat) {
    if (chat.recipient instanceof Recipient.Peer dialog) {
      model.use(
          client
              .timer(dialog)
              .recover(
                  failure -> call(() -> ChatWriter.durationOf(client.reader().knownTimer(dialog)))),
          timer -> chat.timer = timer);
    }
  }

  private void show(Chat chat, GroupDetails group) {
    chat.kind = group.kind();
    chat.title = group.title();
    chat.members = group.members();
    chat.updates = group.updates();
    chat.joined = group.joined();
    chat.timer = group.timer();
    chat.hasHistory = group.hasHistory();
    chat.description = group.description();
    chat.pins = group.pins();
    // The ops decide whose messages and deletes count.
    reload(chat);
    if (chat.firstNew != null && chat.firstNew.hlc() < chat.joined) {
      chat.firstNew = chat.firstAfter(0, model.self);
    }
    learnNames(
        Stream.concat(
                group.members().keySet().stream().limit(MEMBERS),
                group.updates().stream().flatMap(update -> update.users().stream()))
            .toList());
  }

  /** Loads the newest messages of a conversation, also after some may have been missed. */
  void loadNewest(Chat chat) {
    model.use(
        client.messages(chat.recipient, MessageFilter.latest(MESSAGES)),
        answer -> {
          ChatPage page = answer.page();

          boolean isJoined =
              chat.loaded && page.messages().stream().anyMatch(chat.entries::contains);
          if (!isJoined) {
            chat.earlier = page.next();
            // What is newer than the page has arrived meanwhile.
            page.messages().stream().max(Comparator.naturalOrder()).ifPresent(chat::dropBefore);
          }
          chat.loaded = true;
          chat.peerRead = page.peerRead();
          chat.newestListed = page.readPosition();
          add(chat, page);
          reload(chat);
          loadTimer(chat);
          if (chat == model.chats.open()) {
            read(chat);
          }
          model.listener.loaded(chat);
        });
  }

  /** Loads the next page of earlier messages. */
  void loadEarlier(Chat chat) {
    if (chat.earlier != null && !chat.loading) {
      loadEarlier(chat, MESSAGES, () -> {});
    }
  }

  /** See {@link ChatModel#loadUntil}. */
  void loadUntil(Chat chat, Hash id, Consumer<Optional<ChatMessage>> found) {
    loadUntil(chat, id, Chat.MAX_ENTRIES / ChatReader.MAX_PAGE, found);
  }

  private void loadUntil(Chat chat, Hash id, int pages, Consumer<Optional<ChatMessage>> found) {
    Optional<ChatMessage> loaded = chat.entry(id);
    if (loaded.isPresent() || chat.earlier == null || pages == 0) {
      found.accept(loaded);
    } else {
      loadEarlier(chat, ChatReader.MAX_PAGE, () -> loadUntil(chat, id, pages - 1, found));
    }
  }

  private void loadEarlier(Chat chat, int limit, Runnable then) {
    chat.loading = true;
    model.use(
        client.messages(chat.recipient, MessageFilter.latest(limit).next(chat.earlier)),
        answer -> {
          chat.loading = false;
          chat.earlier = answer.page().next();
          add(chat, answer.page());
          reload(chat);
          model.listener.loaded(chat);
          then.run();
        },
        failure -> {
          chat.loading = false;
          model.listener.failed(failure);
        });
  }

  /**
   * Reads the row and the loaded messages of a chat again, since the store has changed. It asks no
   * node.
   */
  void reload(Chat chat) {
    model.rows.update(chat);
    chat.isStale = chat.arrivedMeanwhile != null;
    Position start = chat.loaded && chat.earlier == null ? Position.START : chat.start();
    if (chat.isStale || start == null) {
      return;
    }
    chat.arrivedMeanwhile = new ArrayList<>();
    History.Range range = new History.Range(start, Position.END, false);
    model.use(
        call(() -> client.reader().stored(chat.recipient, range, Chat.MAX_ENTRIES)),
        all -> reloaded(chat, start, all.stream().filter(ChatMessage::isShown).toList()),
        failure -> {
          chat.arrivedMeanwhile = null;
          model.listener.failed(failure);
        });
  }

  private void reloaded(Chat chat, Position start, List<ChatMessage> messages) {
    Map<Hash, ChatMessage> all = new HashMap<>();
    Stream.concat(chat.arrivedMeanwhile.stream(), messages.stream())
        .forEach(one -> all.put(one.id(), one));
    chat.arrivedMeanwhile = null;
    if (chat.start() != null || chat.loaded) {
      chat.replace(start, all.values().stream().sorted().toList());
      learnNames(messages.stream().flatMap(message -> message.users().stream()).toList());
    }
    if (chat.isStale) {
      reload(chat);
    }
  }

  private void add(Chat chat, ChatPage page) {
    List<ChatMessage> shown = page.messages();
    chat.add(shown);

    if (chat.encrypted == null && !shown.isEmpty()) {
      chat.encrypted = !(shown.get(0).protection() instanceof Protection.None);
    }
    learnNames(shown.stream().flatMap(message -> message.users().stream()).toList());
    if (!page.rejected().isEmpty()) {
      model.listener.rejectedMessages(page.rejected().size());
    }
  }

  /** Marks an opened conversation as read, and remembers its first new message. */
  private void read(Chat chat) {
    if (chat.unread > 0 || chat.firstNew == null) {
      chat.firstNew = chat.firstAfter(chat.readUpTo, model.self);
    }
    markAllRead(chat);
  }

  /** Marks all loaded messages as read. */
  void markAllRead(Chat chat) {
    long before = chat.readUpTo;
    long received = chat.newestReceived(model.self);
    // The position passes the user's own messages only if the count includes some that are hidden.
    chat.readUpTo =
        Math.max(before, received <= before && chat.unread > 0 ? chat.newest() : received);
    chat.unread = 0;
    if (marksRead && model.chats.settings().readReceipts() && chat.readUpTo > before) {
      long position = chat.readUpTo;
      client.receipts().send(chat.recipient, () -> sendReceipt(chat, position));
    } else if (marksRead && chat.entries.stream().anyMatch(ChatMessage::isLate)) {
      model.use(
          client
              .encrypted()
              .plain()
              .procedures()
              .run(() -> client.storage().history().markSeen(chat.recipient.chat(model.self))),
          seen -> model.rows.update(chat));
    }
  }

  private Future<?> sendReceipt(Chat chat, long position) {
    Future<?> sent = client.markRead(chat.recipient, position);
    model.use(sent, receipt -> model.rows.update(chat));
    return sent;
  }

  /** Asks for a name that may have changed. */
  void learnNameAgain(Address user) {
    model.names.forget(user);
    learnNames(List.of(user));
  }

  /** Asks again for a name that was missing. Nodes announce new names only in dialogs. */
  void learnMissingName(Address user) {
    if (model.names.isMissing(user)) {
      learnNameAgain(user);
    }
  }

  private record Found(Map<Address, String> names, Set<Address> bots) {}

  /** Asks for names that are not known yet, a few at a time. */
  void learnNames(Collection<Address> users) {
    List<Address> unknown =
        new ArrayList<>(new TreeSet<>(users))
            .stream().filter(user -> !model.names.isAsked(user)).toList();
    if (unknown.isEmpty()) {
      return;
    }
    List<Address> now =
        unknown.subList(0, Math.min(ParleyClient.IDENTITIES_PER_REQUEST, unknown.size()));
    model.use(
        client
            .encrypted()
            .names(now)
            .compose(
                names -> client.encrypted().knownBots(now).map(bots -> new Found(names, bots))),
        found -> {
          model.names.learn(now, found.names, found.bots);
          learnNames(unknown);
        },
        failure -> {});
  }

  /** Asks which nodes have the same messages. */
  void askStatus() {
    long nowMs = client.encrypted().plain().nowMs();
    model.use(
        client.encrypted().plain().signedStatus(),
        status -> {
          model.equalSince = equalSince(status, nowMs);
          model.kept = ReadReceipt.keptBy(status);
        },
        failure -> {});
  }

  private static List<Long> equalSince(JsonObject status, long nowMs) {
    return objects(status.getJsonObject("network", new JsonObject()).getJsonArray("peers"))
        .flatMap(peer -> objects(peer.getJsonArray("sync")))
        .filter(domain -> "message".equals(domain.getString("domain")))
        .map(domain -> domain.getLong("equal_ms_ago"))
        .filter(ago -> ago != null)
        .map(ago -> nowMs - ago - Limits.LIVE_EDGE_MS)
        .toList();
  }

  private static Stream<JsonObject> objects(JsonArray array) {
    return array == null ? Stream.empty() : array.stream().map(JsonObject.class::cast);
  }
}
