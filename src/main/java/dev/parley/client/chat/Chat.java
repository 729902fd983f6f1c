package dev.parley.client.chat;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.ChatView;
import dev.parley.client.conversation.Posted;
import dev.parley.client.store.Position;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state of one conversation: its position in the list, and its loaded messages. */
public final class Chat {

  static final int MAX_ENTRIES = 5_000;

  final Recipient recipient;

  /** What is shown: {@link #stored} with the changes that wait, and then the texts that wait. */
  final NavigableSet<ChatMessage> entries = new TreeSet<>();

  /** The newest messages, as the store last had them. */
  private final NavigableSet<ChatMessage> stored = new TreeSet<>();

  /** What waits in the outbox. */
  private List<OutboxLetter> pending = List.of();

  private final Address self;
  private final LongSupplier clock;

  /** The messages that have arrived while the store is being read; null while it is not. */
  List<ChatMessage> arrivedMeanwhile;

  /** Whether the store has changed again while it is being read. */
  boolean isStale;

  ChatKind kind;

  Duration timer = Duration.ZERO;

  /** Whether the newest message was encrypted, null before there is one. */
  Boolean encrypted;

  /** The members of a group and their roles. */
  Map<Address, Role> members = Map.of();

  /** Whether new members of a group see earlier messages. */
  boolean hasHistory;

  String description = "";

  /** The ids of a group's pinned messages. */
  List<Hash> pins = List.of();

  /** When the user joined a group; 0 until it was opened, and in a dialog. */
  long joined;

  /** The latest changes of a group, oldest first. */
  List<GroupUpdate> updates = List.of();

  /** The title of a group, as its admin wrote it; empty in a dialog. */
  String title = "";

  /** Whether the user has ever answered. */
  boolean accepted = true;

  /** Whether a fellow member began the chat; see {@link ChatClient#fromFellowMembers}. */
  boolean isFromFellowMember;

  /** Whether {@link #isFromFellowMember} has been found out. */
  boolean isChecked;

  int unread;
  boolean unreadCapped;

  /** The time of the last message, in Unix milliseconds. */
  long activity;

  /** The stamp of the newest message in the node's list. */
  long listedHlc;

  /** The {@link #activity} at which the unread messages were loaded, to look for mentions. */
  long mentionsCheckedAt;

  /** The hlc up to which the user has read. */
  long readUpTo;

  /** The hlc of the newest loaded message by others, also if blocking hides it. */
  long newestListed;

  /** The first message that was unread when the user opened the conversation, or null. */
  ChatMessage firstNew;

  ReadPosition peerRead;

  /** The cursor of earlier messages; null if there are none, or if nothing is loaded. */
  String earlier;

  boolean loaded;
  boolean loading;

  /** The ids of messages with attachments, in the order of their numbers. */
  private final List<Hash> files = new ArrayList<>();

  Chat(Recipient recipient, Address self, LongSupplier clock) {
    this.self = self;
    this.clock = clock;
    this.recipient = recipient;
    this.kind = recipient instanceof Recipient.Peer ? ChatKind.DM : ChatKind.GROUP;
  }

  public Recipient recipient() {
    return recipient;
  }

  /** The loaded messages, oldest first, and then the pending ones. It is a read-only view. */
  public NavigableSet<ChatMessage> entries() {
    return Collections.unmodifiableNavigableSet(entries);
  }

  /** The members of a group and their roles; empty until it was opened. */
  public Map<Address, Role> members() {
    return members;
  }

  /** The changes of a group after one hlc, and up to another. */
  public List<GroupUpdate> updates(long after, long until) {
    return updates.stream()
        .filter(update -> update.op().hlc() > after && update.op().hlc() <= until)
        .toList();
  }

  /** Whether the newest message was encrypted; empty before there is one. */
  public Optional<Boolean> isEncrypted() {
    return Optional.ofNullable(encrypted);
  }

  /** The time after which new messages disappear; zero for never, and until it was opened. */
  public Duration timer() {
    return pending.stream()
        .filter(letter -> letter.content instanceof Content.Timer)
        .map(letter -> ((Content.Timer) letter.content).duration())
        .reduce(timer, (earlier, later) -> later);
  }

  /** Whether new members of a group see earlier messages; false until it was opened. */
  public boolean hasHistory() {
    return hasHistory;
  }

  /** The description of a group, not escaped; empty if it has none, and until it was opened. */
  public String description() {
    return description;
  }

  /** Whether an admin has pinned a message; false until the group was opened. */
  public boolean isPinned(ChatMessage entry) {
    return entry.isPinnedBy(pins);
  }

  /** When the next loaded message disappears. Call {@link ChatModel#removeDisappeared} then. */
  public Optional<Instant> nextDisappearance() {
    return entries.stream()
        .flatMap(
            entry ->
                Stream.of(
                    entry.disappearsAt(),
                    entry.quote() == null ? null : entry.quote().disappearsAt()))
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder());
  }

  /** The loaded message with this id. */
  public Optional<ChatMessage> entry(Hash id) {
    return entries.stream().filter(entry -> id.equals(entry.id())).findFirst();
  }

  /** Whether it is a message request: a stranger began it, and the user has never answered. */
  public boolean isRequest() {
    return !accepted && !isFromFellowMember;
  }

  public int unread() {
    return unread;
  }

  /** Whether an unread message mentions the user, as far as the messages are loaded. */
  public boolean hasUnreadMention() {
    return unread > 0
        && !isRequest()
        && entries.descendingSet().stream()
            .takeWhile(entry -> entry.hlc() > readUpTo)
            .anyMatch(ChatMessage::mentionsUser);
  }

  /** Whether there are more unread messages than {@link #unread}. */
  public boolean isUnreadCapped() {
    return unreadCapped;
  }

  /** Whether the newest messages are loaded. */
  public boolean isLoaded() {
    return loaded;
  }

  /** Whether there are earlier messages to load. */
  public boolean hasEarlier() {
    return earlier != null;
  }

  /** Whether this message was the first unread one when the user opened the conversation. */
  public boolean isFirstNew(ChatMessage entry) {
    return firstNew != null && firstNew.compareTo(entry) == 0;
  }

  /** Whether a text is missing before a message, and no earlier message names the same one. */
  public boolean isFirstAfterGap(ChatMessage entry) {
    Hash missing = entry.missing();
    return missing != null
        && entries.headSet(entry, false).stream().noneMatch(one -> missing.equals(one.missing()));
  }

  Optional<ReadReceipt> receipt(ChatMessage entry, Duration kept) {
    return ReadReceipt.of(peerRead, entry.hlc(), kept);
  }

  void update(Conversation line) {
    kind = line.kind();
    listedHlc = line.lastHlc();
    title = line.title();
    accepted = line.accepted();
    unread = line.unread();
    unreadCapped = line.unreadCapped();
    peerRead = line.peerRead();
    readUpTo = Math.max(readUpTo, line.readPosition());
    activity = Math.max(activity, line.activityMs());
  }

  /** Where the loaded messages begin; null if there are none. */
  Position start() {
    return stored.isEmpty() ? null : stored.first().position();
  }

  /** Takes messages from the store, in place of those that were loaded from a position on. */
  void replace(Position from, Collection<ChatMessage> messages) {
    stored.removeIf(old -> !old.position().isBefore(from));
    add(messages);
  }

  /** Drops the loaded messages before one. */
  void dropBefore(ChatMessage message) {
    stored.headSet(message, false).clear();
  }

  /** Adds messages, replacing earlier copies, which may have been unreadable. */
  void add(Collection<ChatMessage> more) {
    Set<Hash> ids = more.stream().map(ChatMessage::id).collect(Collectors.toSet());
    stored.removeIf(old -> ids.contains(old.id()));
    stored.addAll(more);
    more.forEach(this::count);
    while (stored.size() > MAX_ENTRIES) {
      stored.pollFirst();
      earlier = null;
    }
    show();
  }

  /** Drops the stored messages and the changes of a group, so that they are loaded again. */
  void unload() {
    stored.clear();
    updates = List.of();
    earlier = null;
    loaded = false;
    show();
  }

  /** Adds a message that has just arrived. One from before the loaded ones waits for its page. */
  void arrived(ChatMessage message) {
    activity = Math.max(activity, message.time().toEpochMilli());
    if (arrivedMeanwhile != null) {
      arrivedMeanwhile.add(message);
    }
    if (earlier == null || start() == null || !message.position().isBefore(start())) {
      add(List.of(message));
    }
  }

  void setPending(List<OutboxLetter> letters) {
    pending = letters;
    show();
  }

  /** Goes on showing a change that was sent, until the store has been read again. */
  void keepChange(OutboxLetter change) {
    change(posted(change, Hlc.of(clock.getAsLong(), 0), lastOwnChange() + 1));
  }

  void change(Posted change) {
    add(
        stored.stream()
            .filter(one -> change.content().targets().contains(one.id()))
            .map(one -> one.with(List.of(change), clock.getAsLong()))
            .toList());
  }

  /** Applies the waiting changes and the time to the stored messages. */
  void show() {
    long nowMs = clock.getAsLong();
    List<Posted> changes = new ArrayList<>();
    for (OutboxLetter letter : pending) {
      if (letter.text == null) {
        long replacedTs =
            changes.isEmpty() ? lastOwnChange() : changes.get(changes.size() - 1).ts();
        changes.add(posted(letter, Hlc.of(nowMs, 0), replacedTs + 1));
      }
    }
    Function<Hash, List<Posted>> changesOf = ChatView.changesByTarget(changes);
    Map<Hash, ChatMessage> shown = new HashMap<>();
    for (ChatMessage message : stored) {
      boolean isDue = message.view().eraseAt() != 0 && message.view().eraseAt() <= nowMs;
      List<Posted> own = changesOf.apply(message.id());
      shown.put(message.id(), isDue || !own.isEmpty() ? message.with(own, nowMs) : message);
    }
    for (OutboxLetter letter : pending) {
      // Its event may come before the node's answer.
      if (letter.text != null
          && (letter.first == null || !shown.containsKey(letter.first.id(self)))) {
        Posted text = posted(letter, ChatMessage.FIRST_PENDING + pending.indexOf(letter), 0);
        shown.put(
            letter.id,
            ChatMessage.of(
                    recipient, text, ChatFacts.of(self, recipient, null, user -> false), nowMs)
                .withRemark(letter.remark));
      }
    }
    entries.clear();
    shown.values().stream()
        .filter(message -> !message.hasDisappeared())
        .map(message -> withQuote(message, shown, nowMs))
        .forEach(entries::add);
  }

  /** A quote follows its message, if that is loaded. */
  private static ChatMessage withQuote(
      ChatMessage reply, Map<Hash, ChatMessage> loaded, long nowMs) {
    Hash id = reply.content().refersTo();
    ChatMessage original = loaded.get(id);
    if (original != null) {
      return reply.withQuote(Quote.of(original.posted(), original.view()));
    }
    Quote quote = reply.quote();
    boolean isGone =
        quote == null
            || quote.disappearsAt() != null && quote.disappearsAt().toEpochMilli() <= nowMs;
    return id != null && isGone ? reply.withQuote(Quote.unknown(id)) : reply;
  }

  private long lastOwnChange() {
    return stored.stream().mapToLong(ChatMessage::lastOwnChange).max().orElse(0);
  }

  /** A letter as the rules see it. A change must be later than the one that it replaces. */
  private Posted posted(OutboxLetter letter, long hlc, long earliestTs) {
    return new Posted(
        letter.id,
        self,
        Math.max(letter.writtenMs, earliestTs),
        hlc,
        letter.text != null,
        true,
        // The time of a text begins to run when it is sent.
        letter.content instanceof Content.Text text
            ? text.withTimer(Duration.ZERO)
            : letter.content,
        letter.writtenMs,
        null);
  }

  private void count(ChatMessage entry) {
    if (!entry.files().isEmpty() && !files.contains(entry.id())) {
      files.add(entry.id());
    }
  }

  /**
   * The number of a message's file in this conversation, from 1; 0 while the message is pending.
   */
  public int fileNumber(ChatMessage entry) {
    return files.indexOf(entry.id()) + 1;
  }

  /** The message with a file, by its number. */
  public Optional<ChatMessage> file(int number) {
    return entries.stream()
        .filter(entry -> !entry.files().isEmpty() && fileNumber(entry) == number)
        .findFirst();
  }

  /** The number of the newest file, 0 if there is none. */
  public int newestFile() {
    return entries.descendingSet().stream()
        .filter(entry -> !entry.files().isEmpty() && !entry.isPending())
        .findFirst()
        .map(this::fileNumber)
        .orElse(0);
  }

  public boolean isChannel() {
    return kind == ChatKind.CHANNEL;
  }

  /** The first unread message after a read position; null if there is none. */
  ChatMessage firstAfter(long position, Address self) {
    return entries.stream()
        .filter(entry -> entry.hlc() > position && entry.hlc() >= joined)
        .filter(entry -> !entry.author().equals(self))
        .findFirst()
        .orElse(null);
  }

  /** The last message that the user wrote, if there is one. */
  public Optional<ChatMessage> lastOwn(Address self) {
    return entries.descendingSet().stream()
        .filter(entry -> entry.author().equals(self))
        .findFirst();
  }

  /** The newest text or file that somebody else wrote, if there is one. */
  public Optional<ChatMessage> lastReceived(Address self) {
    return entries.descendingSet().stream()
        .filter(entry -> !entry.author().equals(self) && entry.content() instanceof Content.Text)
        .filter(entry -> entry.deletedBy() == null)
        .findFirst();
  }

  /** The hlc of the newest message that somebody else wrote, 0 if there is none. */
  long newestReceived(Address self) {
    long shown =
        entries.descendingSet().stream()
            .filter(entry -> !entry.author().equals(self))
            .mapToLong(ChatMessage::hlc)
            .findFirst()
            .orElse(0);
    return Math.max(shown, newestListed);
  }

  /** The hlc of the newest message that a node has stored, 0 if there is none. */
  long newest() {
    return entries.descendingSet().stream()
        .filter(entry -> !entry.isPending())
        .mapToLong(ChatMessage::hlc)
        .findFirst()
        .orElse(0);
  }
}
