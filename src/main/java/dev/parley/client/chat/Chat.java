package dev.parley.client.chat;

import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/** The state of one conversation: its position in the list, and its loaded messages. */
public final class Chat {

  static final int MAX_ENTRIES = 5_000;

  final Recipient recipient;

  final NavigableSet<Entry> entries = new TreeSet<>();

  final LiveChanges changes;
  ChatKind kind;

  Duration timer = Duration.ZERO;

  /** Whether the newest message was encrypted, null before there is one. */
  Boolean encrypted;

  /** The members of a group and their roles. */
  Map<Address, Role> members = Map.of();

  /** Whether new members of a group see earlier messages. */
  boolean hasHistory;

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
  Entry firstNew;

  ReadPosition peerRead;

  /** The cursor of earlier messages; null if there are none, or if nothing is loaded. */
  String earlier;

  boolean loaded;
  boolean loading;

  /** The ids of messages with attachments, in the order of their numbers. */
  private final List<Hash> files = new ArrayList<>();

  private int onTheWay;

  Chat(Recipient recipient, ChatReader reader, Address self) {
    this.changes = new LiveChanges(recipient, entries, reader, self);
    this.recipient = recipient;
    this.kind = recipient instanceof Recipient.Peer ? ChatKind.DM : ChatKind.GROUP;
  }

  public Recipient recipient() {
    return recipient;
  }

  /** The loaded messages, oldest first, and then the pending ones. It is a read-only view. */
  public NavigableSet<Entry> entries() {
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
    return changes.pendingTimer().orElse(timer);
  }

  /** Whether new members of a group see earlier messages; false until it was opened. */
  public boolean hasHistory() {
    return hasHistory;
  }

  /** When the next loaded message disappears. Call {@link ChatModel#removeDisappeared} then. */
  public Optional<Instant> nextDisappearance() {
    return changes.nextDisappearance();
  }

  /** The loaded message with this id. */
  public Optional<Entry> entry(Hash id) {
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
            .anyMatch(Entry::mentionsUser);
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
  public boolean isFirstNew(Entry entry) {
    return firstNew != null && firstNew.compareTo(entry) == 0;
  }

  /** Whether a text is missing before a message, and no earlier message names the same one. */
  public boolean isFirstAfterGap(Entry entry) {
    Hash missing = entry.state().missing();
    return missing != null
        && entries.headSet(entry, false).stream()
            .noneMatch(one -> missing.equals(one.state().missing()));
  }

  Optional<ReadReceipt> receipt(Entry entry, Duration kept) {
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

  /** Adds messages, replacing earlier copies, which may have been unreadable. */
  void add(Collection<Entry> more) {
    for (Entry entry : more) {
      Entry old = entries.floor(entry);
      boolean isKnown = old != null && entries.remove(entry);
      if (isKnown && old.state().message().erased() != null) {
        entries.add(old);
      } else {
        entries.add(isKnown ? entry.withState(entry.state().with(old.state().changes())) : entry);
      }
    }
    more.forEach(this::count);
    while (entries.size() > MAX_ENTRIES) {
      entries.pollFirst();
      earlier = null;
    }
    changes.applyAll();
  }

  /** Drops the stored messages and the changes of a group, so that they are loaded again. */
  void unload() {
    entries.removeIf(entry -> !entry.isPending());
    updates = List.of();

    earlier = null;
    loaded = false;
    changes.setFacts(null);
  }

  /** Adds a message that has just arrived, and removes its pending copy. */
  void arrived(Entry entry) {
    entries.stream()
        .filter(Entry::isPending)
        .filter(sent -> sent.author().equals(entry.author()) && sent.text().equals(entry.text()))
        .filter(sent -> labels(sent).equals(labels(entry)))
        .findFirst()
        .ifPresent(entries::remove);
    if (entries.add(entry)) {
      activity = Math.max(activity, entry.time().toEpochMilli());
    }
    count(entry);
    changes.apply(List.of(entry.id()));
  }

  private static List<String> labels(Entry entry) {
    return entry.files().stream().map(Attachment::label).toList();
  }

  private void count(Entry entry) {
    if (!entry.files().isEmpty() && !files.contains(entry.id())) {
      files.add(entry.id());
    }
  }

  /**
   * The number of a message's file in this conversation, from 1; 0 while the message is pending.
   */
  public int fileNumber(Entry entry) {
    return files.indexOf(entry.id()) + 1;
  }

  /** The message with a file, by its number. */
  public Optional<Entry> file(int number) {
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

  /** Adds a pending message. */
  Entry send(Content.Text content) {
    Hash replyTo = content.replyTo();
    Quote quote =
        replyTo == null
            ? null
            : entry(replyTo)
                .map(Entry::state)
                .map(state -> Quote.of(state.message(), state.view()))
                .orElse(Quote.unknown(replyTo));
    Entry entry = Entry.pending(onTheWay++, changes.stateOf(changes.unsent(content, 0)), quote);
    entries.add(entry);
    accepted = true;
    return entry;
  }

  public boolean isChannel() {
    return kind == ChatKind.CHANNEL;
  }

  /** Removes a pending message. */
  void remove(Entry sent) {
    entries.remove(sent);
  }

  /** Sets the remark that explains why a message is still pending. */
  void remark(Entry sent, String remark) {
    // Its quote may have changed since it was queued.
    Entry current = entries.floor(sent);
    if (entries.remove(sent)) {
      entries.add(current.withRemark(remark));
    }
  }

  /** The first unread message after a read position; null if there is none. */
  Entry firstAfter(long position, Address self) {
    return entries.stream()
        .filter(entry -> entry.hlc() > position && entry.hlc() >= joined)
        .filter(entry -> !entry.author().equals(self))
        .findFirst()
        .orElse(null);
  }

  /** The loaded messages whose key is missing. */
  List<Message> locked() {
    return entries.stream().map(Entry::locked).filter(Objects::nonNull).toList();
  }

  /** The last message that the user wrote, if there is one. */
  public Optional<Entry> lastOwn(Address self) {
    return entries.descendingSet().stream()
        .filter(entry -> entry.author().equals(self))
        .findFirst();
  }

  /** The newest text or file that somebody else wrote, if there is one. */
  public Optional<Entry> lastReceived(Address self) {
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
            .mapToLong(Entry::hlc)
            .findFirst()
            .orElse(0);
    return Math.max(shown, newestListed);
  }

  /** The hlc of the newest message that a node has stored, 0 if there is none. */
  long newest() {
    return entries.descendingSet().stream()
        .filter(entry -> !entry.isPending())
        .mapToLong(Entry::hlc)
        .findFirst()
        .orElse(0);
  }
}
