package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.screen.Chat.ScrollPosition;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MemberPage;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.client.history.HistoryClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.InboxFilter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Loads the data for the screen on demand. */
final class Loader {

  private static final int CONVERSATIONS = 200;
  private static final int REQUESTS = 30;
  private static final int MESSAGES = 100;

  /** The most members of a group whose names are fetched when it is opened. */
  private static final int MEMBERS = 500;

  /** A comparison of nodes skips the newest records, which may still be in transit. */
  private static final long NOT_COMPARED_MS = 10_000;

  private final EncryptedClient client;
  private final HistoryClient history;
  private final ChatModel model;
  private final ScreenCallbacks answers;
  private final boolean marksRead;

  /** Whether the conversations after the first page are listed, or are being listed. */
  private boolean listsOlder;

  /**
   * @param marksRead whether to publish the user's read positions
   */
  Loader(
      EncryptedClient client,
      HistoryClient history,
      ChatModel model,
      ScreenCallbacks answers,
      boolean marksRead) {
    this.client = client;
    this.history = history;
    this.model = model;
    this.answers = answers;
    this.marksRead = marksRead;
  }

  /** Lists the latest conversations again. The first time, it lists all accepted ones. */
  void refresh() {
    answers.use(
        history.conversations(InboxFilter.ACCEPTED, CONVERSATIONS, null),
        answer -> {
          show(answer.page());
          if (!listsOlder && !answer.isLocal()) {
            listsOlder = true;
            listOlder(answer.page().next());
          }
        });
    answers.use(
        history.conversations(InboxFilter.REQUESTS, REQUESTS, null), answer -> show(answer.page()));
  }

  private void listOlder(String after) {
    if (after == null) {
      return;
    }
    answers.use(
        history.conversations(InboxFilter.ACCEPTED, CONVERSATIONS, after),
        answer -> {
          show(answer.page());
          listOlder(answer.page().next());
        },
        failure -> {
          listsOlder = false;
          model.notice = ScreenCallbacks.text(failure);
        });
  }

  private void show(ConversationPage page) {
    List<Conversation> lines = page.conversations();
    model.chats.update(lines);
    learnNames(lines.stream().filter(line -> line.peer() != null).map(Conversation::peer).toList());
  }

  /** Opens a conversation and marks it as read. */
  void open(Chat chat) {
    model.chats.open(chat);
    chat.place = null;
    chat.wanted = null;
    chat.firstNew = chat.unread == 0 ? null : chat.firstNew;
    if (chat.loaded) {
      read(chat);
    }
    loadNewest(chat);
    loadMembers(chat);
  }

  /** Loads the members and the current title of a group. */
  void loadMembers(Chat chat) {
    if (chat.recipient instanceof Recipient.Group group) {
      answers.use(client.members(group.chat()), page -> members(chat, page));
      answers.use(client.title(group.chat()), title -> chat.title = title);
    }
  }

  private void members(Chat chat, MemberPage page) {
    chat.kind = page.kind();
    chat.members = page.members().stream().collect(Collectors.toMap(Member::address, Member::role));
    learnNames(chat.members.keySet().stream().limit(MEMBERS).toList());
  }

  /** Loads the newest messages of a conversation, also after some may have been missed. */
  void loadNewest(Chat chat) {
    answers.use(
        history.messages(chat.recipient, MessageFilter.latest(MESSAGES)),
        answer -> {
          ReadPage page = answer.page();
          boolean isJoined =
              page.messages().stream().anyMatch(read -> chat.entries.contains(Entry.of(read)));
          if (!isJoined) {
            chat.entries.removeIf(entry -> !entry.isPending());
          }
          if (!isJoined || !chat.loaded) {
            chat.earlier = page.next();
          }
          chat.loaded = true;
          chat.peerRead = page.page().peerRead();
          add(chat, page);
          if (page.messages().stream().anyMatch(ReadMessage::givesKeys)) {
            decryptAgain(chat);
          }
          if (chat == model.chats.open()) {
            read(chat);
          }
          scrollToWanted(chat);
        });
  }

  /** Scrolls to a message, loading earlier pages until it is found. */
  void open(Chat chat, Entry message) {
    open(chat);
    chat.wanted = message;
    scrollToWanted(chat);
  }

  private void scrollToWanted(Chat chat) {
    if (chat.wanted == null || !chat.loaded) {
      return;
    }
    Entry found = chat.entries.ceiling(chat.wanted);
    boolean isBefore = chat.entries.lower(chat.wanted) != null;
    if (chat.earlier == null || isBefore) {
      chat.place = found == null ? null : new ScrollPosition(found, 0);
      chat.wanted = null;
    } else {
      loadEarlier(chat);
    }
  }

  /** Loads the next page of earlier messages. */
  void loadEarlier(Chat chat) {
    if (chat.earlier == null || chat.loading) {
      return;
    }
    chat.loading = true;
    answers.use(
        history.messages(chat.recipient, MessageFilter.latest(MESSAGES).next(chat.earlier)),
        answer -> {
          chat.loading = false;
          chat.earlier = answer.page().next();
          add(chat, answer.page());
          scrollToWanted(chat);
        },
        failure -> {
          chat.loading = false;
          model.notice = ScreenCallbacks.text(failure);
        });
  }

  /** Decrypts the loaded messages whose key was missing, after new keys have arrived. */
  void decryptAgain(Chat chat) {
    answers.use(
        history.open(chat.recipient, chat.locked()),
        read -> chat.add(read.stream().map(Entry::of).filter(chat.entries::contains).toList()));
  }

  private void add(Chat chat, ReadPage page) {
    List<ReadMessage> shown = page.messages().stream().filter(read -> !read.isSilent()).toList();
    chat.add(shown.stream().map(Entry::of).toList());
    shown.forEach(read -> chat.noteRequest(read, model.self));
    if (chat.encrypted == null && !shown.isEmpty()) {
      chat.encrypted = !(shown.get(0).protection() instanceof Protection.None);
    }
    learnNames(shown.stream().map(read -> read.message().author()).toList());
    int rejected = page.page().rejected().size() + page.strangers().size();
    if (rejected > 0) {
      model.notice = rejected + " messages are not shown: their signature or author is wrong.";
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
    if (marksRead && chat.readUpTo > before) {
      answers.use(client.plain().markRead(chat.recipient, chat.readUpTo), receipt -> {});
    }
  }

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
    answers.use(
        client.names(now),
        found -> {
          model.names.learn(now, found);
          learnNames(unknown);
        },
        failure -> {});
  }

  /** Asks which nodes have the same messages. */
  void askStatus() {
    long nowMs = client.plain().nowMs();
    answers.use(
        client.plain().status(),
        status -> model.equalSince = equalSince(status, nowMs),
        failure -> {});
  }

  private static List<Long> equalSince(JsonObject status, long nowMs) {
    return objects(status.getJsonObject("network", new JsonObject()).getJsonArray("peers"))
        .flatMap(peer -> objects(peer.getJsonArray("sync")))
        .filter(domain -> "message".equals(domain.getString("domain")))
        .map(domain -> domain.getLong("equal_ms_ago"))
        .filter(ago -> ago != null)
        .map(ago -> nowMs - ago - NOT_COMPARED_MS)
        .toList();
  }

  private static Stream<JsonObject> objects(JsonArray array) {
    return array == null ? Stream.empty() : array.stream().map(JsonObject.class::cast);
  }
}
