package dev.parley.client.chat;

import dev.parley.client.ApiException;
import dev.parley.client.Content;
import dev.parley.client.ConversationPage;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.Posted;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.devices.DevicesClient;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.client.history.Answer;
import dev.parley.client.history.HistoryClient;
import dev.parley.client.history.Kept;
import dev.parley.client.history.LocalHistory;
import dev.parley.client.history.UndecryptedMessages;
import dev.parley.protocol.Address;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads messages and conversations, and applies their changes and blocking. Thread-safe. */
final class ChatReader {

  /** How many earlier messages of the history are searched for the one that a reply answers. */
  private static final int MAX_SEARCHED = 2_000;

  /** How many of the latest messages are searched first for one with a certain id. */
  private static final int FIRST_SEARCHED = 100;

  private final EncryptedClient client;
  private final ChatStorage storage;
  private final Address self;
  private final Ledgers ledgers = new Ledgers();
  private final ChatNotes notes;
  private final DevicesClient devices;
  private final SharedRows rows;
  private final ListPreviews previews = new ListPreviews(this);
  private volatile Blocking lastRead;
  private final List<Runnable> watchers = new CopyOnWriteArrayList<>();

  /** Null if no history is kept. */
  private final HistoryClient history;

  ChatReader(EncryptedClient client, ChatStorage storage) {
    this.client = client;
    this.storage = storage;
    this.self = client.plain().address();
    this.notes = new ChatNotes(storage.notes(), storage.shared(), self, this::nowMs);
    this.devices = new DevicesClient(client, storage.shared(), this::blocking);
    this.rows = new SharedRows(client, storage.shared());
    this.history =
        storage.history() == null
            ? null
            : HistoryClient.of(client, storage.history().withClock(this::nowMs));
  }

  /** Reads the shared settings. If they have changed, it applies them and tells the watchers. */
  Future<Blocking> blocking() {
    return client.plain().compute(this::readBlocking);
  }

  private synchronized Blocking readBlocking() {
    SharedSettings settings = storage.shared().read();
    Set<Address> users = withNewKeys(settings.blocked());
    if (lastRead == null || lastRead.settings() != settings || !lastRead.users().equals(users)) {

      eraseDeleted(settings);
      lastRead = new Blocking(self, users, settings);
      watchers.forEach(Runnable::run);
    }
    return lastRead;
  }

  private void eraseDeleted(SharedSettings settings) {
    try {
      if (history != null) {
        history.history().eraseDeleted(settings);
      }
    } catch (UncheckedIOException e) {
      // The messages are hidden, and the next change or start tries again.
    }
  }

  /** Whether the user sees a chat among the accepted ones, and not as a request. */
  static Future<Boolean> isAccepted(EncryptedClient client, DeviceMap shared, Recipient chat) {
    return client
        .plain()
        .compute(shared::read)
        .compose(
            settings -> {
              if (chat instanceof Recipient.Peer peer
                  && settings.blocked().contains(peer.address())) {
                return Future.succeededFuture(false);
              }
              return (chat instanceof Recipient.Peer && settings.isAccepted(chat, 0)
                      ? Future.succeededFuture(true)
                      : client.isAccepted(chat))
                  .compose(
                      accepted ->
                          accepted
                              ? Future.succeededFuture(true)
                              : new FellowChats(client)
                                  .among(List.of(chat))
                                  .map(found -> found.contains(chat)));
            });
  }

  /** The result of the latest call of {@link #blocking}. */
  Blocking lastBlocking() {
    return lastRead;
  }

  DevicesClient devices() {
    return devices;
  }

  SharedRows rows() {
    return rows;
  }

  /** Nobody escapes a block by a new key. */
  private Set<Address> withNewKeys(Set<Address> blocked) {
    Set<Address> all = new TreeSet<>(blocked);
    if (!blocked.isEmpty()) {
      all.addAll(client.knownKeyChanges().followers(blocked));
    }
    return all;
  }

  /** The watcher runs on any thread, when a read finds that the shared settings have changed. */
  void watchSettings(Runnable watcher) {
    watchers.add(watcher);
  }

  void unwatchSettings(Runnable watcher) {
    watchers.remove(watcher);
  }

  Ledger ledger(Recipient chat) {
    return ledgers.of(chat);
  }

  ChatNotes notes() {
    return notes;
  }

  long nowMs() {
    return client.plain().nowMs();
  }

  /** What the rules need to know about a chat, without asking the node. */
  Future<ChatFacts> facts(Recipient chat) {
    return blocking().compose(blocking -> client.plain().compute(() -> facts(chat, blocking)));
  }

  private ChatFacts facts(Recipient chat, Blocking blocking) {
    return blocking.facts(chat, client::knownGroupState);
  }

  Future<Answer<ConversationPage>> conversations(InboxFilter only, int limit, String after) {
    Future<ConversationPage> asked =
        client
            .conversations(only, limit, after)
            .compose(rows::withoutSettings)
            .compose(previews::apply)
            .compose(rows::apply);
    Future<Answer<ConversationPage>> listed =
        history == null
            ? asked.map(ChatReader::fromNode)
            : history.conversations(only, limit, after, asked);
    return listed
        .compose(answer -> rows.complete(answer, only, limit, after))
        .compose(
            answer -> answer.isLocal() ? Future.succeededFuture(answer) : eraseDue().map(answer))
        .compose(
            answer ->
                blocking()
                    .compose(blocking -> blocking.filter(client, answer.page().conversations()))
                    .map(shown -> answer.with(new ConversationPage(shown, answer.page().next()))));
  }

  /**
   * @param requests see {@link PageFetch#MAX_REQUESTS}
   */
  Future<Answer<ChatPage>> messages(Recipient with, MessageFilter filter, int requests) {
    boolean isNewest = filter.after() == null && !filter.oldestFirst();
    return (isNewest ? openStored(with) : Future.succeededFuture())
        .compose(opened -> fetch(with, filter, requests));
  }

  /** Moves the stored messages whose key has come into the history. It never fails. */
  private Future<Void> openStored(Recipient with) {
    if (history == null) {
      return Future.succeededFuture();
    }
    UndecryptedMessages stored = history.history().undecrypted();
    return client
        .plain()
        .compute(() -> stored.of(with.chat(self)))
        .compose(
            records ->
                records.isEmpty()
                    ? Future.<Void>succeededFuture()
                    : client
                        .open(with, records)
                        .compose(read -> client.plain().compute(() -> store(with, records, read))))
        .otherwiseEmpty();
  }

  private Void store(Recipient with, List<Message> records, List<ReadMessage> read) {
    List<ReadMessage> opened = read.stream().filter(one -> !one.awaitsKey()).toList();
    notes.change(with, note -> note.with(opened, self, nowMs()));
    history.history().add(opened);
    Set<Hash> done =
        records.stream().map(Message::key).collect(Collectors.toCollection(HashSet::new));
    read.stream().filter(ReadMessage::awaitsKey).forEach(one -> done.remove(one.record().key()));
    history.history().undecrypted().removeIf(with.chat(self), one -> done.contains(one.key()));
    return null;
  }

  /** The ledger, which knows that it lacks changes if a key has arrived. */
  private Ledger ledgerForFetching(Recipient chat) {
    Ledger ledger = ledger(chat);
    ledger.noteKeys(client.keyArrivals().getOrDefault(chat, 0L));
    return ledger;
  }

  private Future<Answer<ChatPage>> fetch(Recipient with, MessageFilter filter, int requests) {
    Ledger ledger = ledgerForFetching(with);
    AtomicBoolean isSaved = new AtomicBoolean(true);
    PageFetch fetch =
        new PageFetch(
            client, with, ledger, requests, changes -> isSaved.compareAndSet(true, save(changes)));
    AtomicLong checkedTo = new AtomicLong();
    Future<ReadPage> asked =
        fetch
            .fetch(filter)
            .compose(
                page -> updateHistory(with, filter, fetch).onSuccess(checkedTo::set).map(page));
    return (history == null
            ? asked.map(ChatReader::fromNode)
            : history.messages(with, filter, asked))
        .compose(
            answer -> answer.isLocal() ? Future.succeededFuture(answer) : eraseDue().map(answer))
        .compose(
            answer ->
                blocking()
                    .compose(
                        blocking ->
                            client
                                .plain()
                                .compute(
                                    () -> {
                                      ReadPage page = answer.page();
                                      long checked =
                                          answer.failure() == null && isSaved.get()
                                              ? checkedTo.get()
                                              : 0;
                                      notes.change(
                                          with,
                                          note ->
                                              note.with(page.messages(), self, nowMs())
                                                  .withHistoryCheckedTo(checked));
                                      boolean isComplete =
                                          !answer.isLocal() && fetch.finish(filter, page);
                                      return answer.with(
                                          page(with, filter, page, isComplete, ledger, blocking));
                                    })));
  }

  /**
   * With the newest page, reads what was written since the last time. It may delete stored
   * messages.
   *
   * @return the hlc up to which the history knows all changes then, or 0
   */
  private Future<Long> updateHistory(Recipient with, MessageFilter filter, PageFetch fetch) {
    boolean isNewest =
        !filter.oldestFirst()
            && filter.after() == null
            && filter.toMs() == Long.MAX_VALUE
            && filter.fromMs() == 0;
    return history == null || !isNewest
        ? Future.succeededFuture(0L)
        : client
            .plain()
            .compute(() -> notes.read(with).historyCheckedTo())
            .compose(fetch::readUpToPage);
  }

  private static <T> Answer<T> fromNode(T page) {
    return new Answer<>(page, false, null);
  }

  private ChatPage page(
      Recipient with,
      MessageFilter filter,
      ReadPage page,
      boolean isComplete,
      Ledger ledger,
      Blocking blocking) {
    List<ReadMessage> listed =
        page.messages().stream()
            .filter(read -> !Content.Type.of(read.message().type()).isChange())
            .toList();
    if (history != null) {
      // The history's messages are new to the ledger.
      ledger.add(
          listed.stream().filter(read -> ledger.text(read.message().key()) == null).toList(),
          nowMs());
      recall(with, listed, ledger);
    }
    long readPosition = 0;
    for (ReadMessage read : listed) {
      if (!read.record().author().equals(self) && !read.isSilent() && !blocking.hidesDialog(with)) {
        readPosition = Math.max(readPosition, read.record().hlc());
      }
    }
    List<ChatMessage> messages =
        view(with, listed, ledger, blocking).stream()
            .filter(message -> !message.state().hasDisappeared())
            .toList();
    long deletedUpTo = blocking.settings().deletedUpTo(with);
    boolean isRestDeleted =
        !filter.oldestFirst()
            && listed.stream().anyMatch(read -> read.record().hlc() <= deletedUpTo);
    return new ChatPage(
        withEachGapOnce(messages),
        page.rejected(),
        isRestDeleted ? null : page.next(),
        page.page().peerRead(),
        readPosition,
        isComplete);
  }

  /** Two devices of one user can name the same missing text. The oldest message reports it. */
  private static List<ChatMessage> withEachGapOnce(List<ChatMessage> messages) {
    Map<Hash, Hash> reporters = new HashMap<>();
    messages.stream()
        .filter(ChatMessage::missingBefore)
        .sorted(Comparator.comparingLong(ChatMessage::hlc).thenComparing(ChatMessage::id))
        .forEach(one -> reporters.putIfAbsent(one.state().missing(), one.id()));
    return messages.stream()
        .map(
            one ->
                one.missingBefore() && !one.id().equals(reporters.get(one.state().missing()))
                    ? one.withoutGap()
                    : one)
        .toList();
  }

  private List<ChatMessage> view(
      Recipient with, List<ReadMessage> all, Ledger ledger, Blocking blocking) {
    ChatFacts facts = facts(with, blocking);
    ledger.setDeleted(text -> lastRead.settings().isDeleted(with, text.hlc(), text.author()));
    long nowMs = nowMs();
    return all.stream()
        .filter(read -> !read.isForDevices() && !blocking.hides(with, read.record()))
        .map(read -> ChatMessage.of(with, read, ledger, facts, nowMs))
        .toList();
  }

  /** Tells the ledger what the history knows about messages, and about those that they name. */
  private void recall(Recipient with, List<ReadMessage> messages, Ledger ledger) {
    Map<Hash, Long> times = times(messages);
    Set<Hash> quoted = new HashSet<>();
    long newestReply = 0;
    for (ReadMessage read : messages) {
      if (read.content() instanceof Content.Text text) {
        if (text.previous() != null && ledger.text(text.previous().id()) == null) {
          times.putIfAbsent(text.previous().id(), text.previous().ts());
        }
        if (text.replyTo() != null && ledger.text(text.replyTo()) == null) {
          quoted.add(text.replyTo());
          newestReply = Math.max(newestReply, Hlc.physicalMs(read.record().hlc()));
        }
      }
    }
    try {
      List<ReadMessage> originals =
          quoted.isEmpty() ? List.of() : stored(with, quoted, newestReply);
      times.putAll(times(originals));
      ledger.addKept(history.history().changes(with.chat(self), times));
      ledger.add(originals, nowMs());
    } catch (UncheckedIOException e) {
      // A broken disk must not keep the user from reading; the replies then have no quotes.
    }
  }

  private List<ReadMessage> stored(Recipient with, Set<Hash> ids, long untilMs) {
    return history
        .history()
        .messages(with, new MessageFilter(MAX_SEARCHED, null, 0, untilMs, false))
        .messages()
        .stream()
        .filter(read -> ids.contains(read.message().key()))
        .toList();
  }

  /** The ids of messages, each with the time of its stamp. */
  static Map<Hash, Long> times(List<ReadMessage> messages) {
    Map<Hash, Long> times = new HashMap<>();
    messages.forEach(read -> times.put(read.message().key(), Hlc.physicalMs(read.message().hlc())));
    return times;
  }

  /** Returns false if the disk fails, which must not keep the user from reading. */
  private boolean save(List<ReadMessage> messages) {
    try {
      if (history != null && !messages.isEmpty()) {
        history.history().add(messages);
      }
      return true;
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  /** Looks for a message in the latest pages of a chat, and then in the history. */
  Future<Optional<ChatMessage>> find(Recipient with, Hash id) {
    Posted seen = ledger(with).text(id);
    long toMs = seen == null ? Long.MAX_VALUE : Hlc.physicalMs(seen.hlc());
    return find(
        with,
        id,
        new MessageFilter(seen == null ? FIRST_SEARCHED : 1, null, 0, toMs, false),
        PageFetch.MAX_REQUESTS);
  }

  private Future<Optional<ChatMessage>> find(
      Recipient with, Hash id, MessageFilter filter, int pages) {
    // The first page may be in the past, and needs the later changes. The others follow it.
    return messages(with, filter, filter.after() == null ? PageFetch.MAX_REQUESTS : 1)
        .compose(
            answer -> {
              ChatPage page = answer.page();
              Optional<ChatMessage> found =
                  page.messages().stream().filter(one -> one.id().equals(id)).findFirst();
              return found.isPresent() || page.next() == null || pages == 1
                  ? Future.succeededFuture(found)
                  : find(
                      with,
                      id,
                      new MessageFilter(PageFetch.PAGE, page.next(), 0, filter.toMs(), false),
                      pages - 1);
            });
  }

  /**
   * Decrypts messages that did not come as a page, and saves them if there is a history. Those
   * whose author may not write in the group are left out, but not those that have disappeared.
   */
  Future<List<ChatMessage>> open(Recipient with, List<Message> records, Blocking blocking) {
    return client.open(with, records).compose(read -> show(with, read, blocking));
  }

  /** The same for messages that are decrypted. */
  Future<List<ChatMessage>> show(Recipient with, List<ReadMessage> read, Blocking blocking) {
    return client.plain().compute(() -> opened(with, read, blocking));
  }

  private List<ChatMessage> opened(Recipient with, List<ReadMessage> messages, Blocking blocking) {
    Ledger ledger = ledger(with);
    ledger.add(messages, nowMs());
    notes.change(with, note -> withFirstStored(note.with(messages, self, nowMs()), messages));
    if (history != null) {
      save(
          Stream.concat(messages.stream(), ledger.changesOf(messages).stream().map(Kept::read))
              .toList());
      recall(with, messages.stream().filter(read -> !read.isSilent()).toList(), ledger);
    }
    return view(with, messages, ledger, blocking).stream().map(ChatMessage::withoutGap).toList();
  }

  /** From the first stored message on, the history has to learn of all changes. */
  private ChatNotes.Note withFirstStored(ChatNotes.Note note, List<ReadMessage> messages) {
    return history != null && note.historyCheckedTo() == 0 && !messages.isEmpty()
        ? note.withHistoryCheckedTo(messages.get(0).record().hlc())
        : note;
  }

  /**
   * Decrypts earlier messages again, and reads the changes since an hlc, which new keys may open
   * too.
   */
  Future<List<ChatMessage>> openEarlier(Recipient with, List<Message> records, long oldest) {
    return new PageFetch(client, with, ledgerForFetching(with), PageFetch.MAX_REQUESTS, this::save)
        .readLater(oldest)
        .compose(read -> openStored(with))
        .compose(opened -> blocking())
        .compose(blocking -> open(with, records, blocking));
  }

  /** Whether a message is a reply to one that this client has not read since it was started. */
  boolean lacksQuote(ChatMessage message) {
    return message.quote() != null && ledger(message.chat()).text(message.quote().id()) == null;
  }

  /** Looks for the quote of a reply in the latest messages of its chat. */
  Future<ChatMessage> findQuote(ChatMessage reply) {
    return messages(reply.chat(), MessageFilter.latest(FIRST_SEARCHED), 1)
        .transform(
            done ->
                Future.succeededFuture(
                    ChatMessage.of(
                            reply.chat(),
                            reply.read(),
                            ledger(reply.chat()),
                            reply.state().facts(),
                            nowMs())
                        .withoutGap()));
  }

  /** Applies the user's edit or delete to the history at once. It never fails. */
  Future<Void> readBack(Recipient with) {
    return history == null
        ? Future.succeededFuture()
        : messages(with, MessageFilter.latest(1), 2).<Void>mapEmpty().otherwiseEmpty();
  }

  /** Erases from the history what has disappeared. It needs no node, and reports no failure. */
  void eraseExpired() {
    if (history != null) {
      client
          .plain()
          .compute(
              () -> {
                history.history().eraseExpired();
                return null;
              });
    }
  }

  /** Erases from the history what is due. It never fails: the next call tries again. */
  Future<Void> eraseDue() {
    if (history == null) {
      return Future.succeededFuture();
    }
    LocalHistory stored = history.history();
    return client
        .plain()
        .compute(
            () -> {
              stored.eraseExpired();
              return stored.groupsToCheck();
            })
        .compose(groups -> Future.join(groups.stream().map(this::eraseHidden).toList()))
        .<Void>mapEmpty()
        .otherwiseEmpty();
  }

  /** A user who has left the group gets no more ops, so the last known ones decide. */
  private Future<Void> eraseHidden(Hash group) {
    return client
        .groupState(group)
        .recover(
            failure ->
                failure instanceof ApiException refusal && refusal.code().equals("not_member")
                    ? client
                        .plain()
                        .compute(
                            () ->
                                Objects.requireNonNullElse(
                                    client.knownGroupState(group), GroupState.of(List.of())))
                    : Future.failedFuture(failure))
        .compose(
            state ->
                client
                    .plain()
                    .compute(
                        () -> {
                          history.history().eraseHidden(group, state);
                          return null;
                        }));
  }
}
