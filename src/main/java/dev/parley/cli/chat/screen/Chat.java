package dev.parley.cli.chat.screen;

import dev.parley.base.BoundedMap;
import dev.parley.client.Attachment;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.KeyRequest;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/** The state of one conversation: its position in the list, loaded messages and typed text. */
final class Chat {

  private static final int MAX_ENTRIES = 5_000;
  private static final int MAX_REQUESTS = 16;

  final Recipient recipient;
  final InputLine input = new InputLine();
  final NavigableSet<Entry> entries = new TreeSet<>();

  ChatKind kind;

  /** Whether the newest message was encrypted, null before there is one. */
  Boolean encrypted;

  /** The members of a group and their roles. */
  Map<Address, Role> members = Map.of();

  /** The latest key request of each member. */
  final Map<Address, ReadMessage> keyRequests = new BoundedMap<>(MAX_REQUESTS);

  /** The title of a group, as its admin wrote it; empty in a dialog. */
  String title = "";

  /** Whether the user has ever answered; otherwise the chat is listed under "New people". */
  boolean accepted = true;

  int unread;
  boolean unreadCapped;

  /** The time of the last message, in Unix milliseconds. */
  long activity;

  /** The hlc up to which the user has read. */
  long readUpTo;

  /** The first message that was unread when the user opened the conversation, or null. */
  Entry firstNew;

  ReadPosition peerRead;

  /** The cursor of earlier messages; null if there are none, or if nothing is loaded. */
  String earlier;

  boolean loaded;
  boolean loading;

  /** The scroll position; null for the newest message. */
  ScrollPosition place;

  /** The message to scroll to once it is loaded, or null. */
  Entry wanted;

  /** The ids of messages with attachments, in the order of their numbers for /save. */
  private final List<Hash> files = new ArrayList<>();

  private int onTheWay;

  /**
   * A scroll position.
   *
   * @param bottom the lowest visible message
   * @param hidden how many of its lines are below the window
   */
  record ScrollPosition(Entry bottom, int hidden) {}

  Chat(Recipient recipient) {
    this.recipient = recipient;
    this.kind = recipient instanceof Recipient.Peer ? ChatKind.DM : ChatKind.GROUP;
  }

  void update(Conversation line) {
    kind = line.kind();
    title = line.title();
    accepted = line.accepted();
    unread = line.unread();
    unreadCapped = line.unreadCapped();
    peerRead = line.peerRead();
    readUpTo = Math.max(readUpTo, line.readPosition());
    long lastMs = line.last() == null ? Hlc.physicalMs(line.lastHlc()) : line.last().ts();
    activity = Math.max(activity, lastMs);
  }

  /** Adds messages, replacing earlier copies, which may have been unreadable. */
  void add(Collection<Entry> more) {
    more.forEach(entries::remove);
    entries.addAll(more);
    more.forEach(this::count);
    while (entries.size() > MAX_ENTRIES) {
      entries.pollFirst();
      earlier = null;
    }
  }

  /** Adds a message that has just arrived, and removes its pending copy. */
  void arrived(Entry entry) {
    entries.stream()
        .filter(Entry::isPending)
        .filter(sent -> sent.author().equals(entry.author()) && sent.text().equals(entry.text()))
        .findFirst()
        .ifPresent(entries::remove);
    if (entries.add(entry)) {
      activity = Math.max(activity, entry.ts());
    }
    count(entry);
  }

  private void count(Entry entry) {
    if (entry.file() != null && !files.contains(entry.id())) {
      files.add(entry.id());
    }
  }

  /** The number of a message's file for /save; 0 while the message is pending. */
  int fileNumber(Entry entry) {
    return files.indexOf(entry.id()) + 1;
  }

  /** The message with a file, by its number. */
  Optional<Entry> file(int number) {
    return entries.stream()
        .filter(entry -> entry.file() != null && fileNumber(entry) == number)
        .findFirst();
  }

  /** The number of the newest file, 0 if there is none. */
  int newestFile() {
    return entries.descendingSet().stream()
        .filter(entry -> entry.file() != null && !entry.isPending())
        .findFirst()
        .map(this::fileNumber)
        .orElse(0);
  }

  /**
   * Adds a pending message.
   *
   * @param file the attachment, or null
   */
  Entry send(String text, long ts, Address self, Attachment file) {
    Entry entry = Entry.pending(onTheWay++, ts, self, text, file);
    entries.add(entry);
    place = null;
    accepted = true;
    return entry;
  }

  /** Remembers a key request, unless the user wrote it. */
  void noteRequest(ReadMessage read, Address self) {
    Address author = read.message().author();
    if (KeyRequest.of(read).isPresent() && !author.equals(self)) {
      keyRequests.merge(
          author, read, (one, other) -> one.record().hlc() > other.record().hlc() ? one : other);
    }
  }

  Optional<KeyRequest> keyRequest(Address asker) {
    return Optional.ofNullable(keyRequests.get(asker)).flatMap(KeyRequest::of);
  }

  boolean isChannel() {
    return kind == ChatKind.CHANNEL;
  }

  /** Removes a pending message. */
  void remove(Entry sent) {
    entries.remove(sent);
  }

  /** Sets the remark that explains why a message is still pending. */
  void remark(Entry sent, String remark) {
    if (entries.remove(sent)) {
      entries.add(sent.withRemark(remark));
    }
  }

  /** The first message by others after a read position; null if there is none. */
  Entry firstAfter(long position, Address self) {
    return entries.stream()
        .filter(entry -> entry.hlc() > position && !entry.author().equals(self))
        .findFirst()
        .orElse(null);
  }

  /** Whether any message is waiting for a key that another message may contain. */
  boolean waitsForKey() {
    return entries.stream().anyMatch(Entry::waitsForKey);
  }

  /** The loaded messages whose key is missing. */
  List<Message> locked() {
    return entries.stream().map(Entry::locked).filter(Objects::nonNull).toList();
  }

  /** The last message that the user wrote, if there is one. */
  Optional<Entry> lastOwn(Address self) {
    return entries.descendingSet().stream()
        .filter(entry -> entry.author().equals(self))
        .findFirst();
  }

  /** The hlc of the newest message that somebody else wrote, 0 if there is none. */
  long newestReceived(Address self) {
    return entries.descendingSet().stream()
        .filter(entry -> !entry.author().equals(self))
        .mapToLong(Entry::hlc)
        .findFirst()
        .orElse(0);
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
