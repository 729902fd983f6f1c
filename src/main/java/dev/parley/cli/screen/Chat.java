package dev.parley.cli.screen;

import dev.parley.base.BoundedMap;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.Attachment;
import dev.parley.client.e2ee.KeyRequest;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** One conversation: its place in the list, the messages that are loaded, what is being typed. */
final class Chat {

  private static final int MAX_ENTRIES = 5_000;
  private static final int MAX_REQUESTS = 16;

  final Recipient recipient;
  final InputLine input = new InputLine();
  final NavigableSet<Entry> entries = new TreeSet<>();

  ChatKind kind;

  /** Whether the newest message was encrypted, null before there is one. */
  Boolean encrypted;

  /** The members of a group that the node has told, and their roles. */
  Map<Address, Role> members = Map.of();

  /** The last message of each member that asks for keys. */
  final Map<Address, ReadMessage> keyRequests = new BoundedMap<>(MAX_REQUESTS);

  /** The title of a group, as its admin wrote it; empty in a dialog. */
  String title = "";

  /** Whether the user has ever answered; otherwise it waits among the new people. */
  boolean accepted = true;

  int unread;
  boolean unreadCapped;

  /** When the last message came, in Unix milliseconds. */
  long activity;

  /** The hlc up to which the user has read. */
  long readUpTo;

  /** The first message that the user had not seen when he opened the conversation, or null. */
  Entry firstNew;

  ReadPosition peerRead;

  /** The cursor of earlier messages; null if there are none, or if nothing is loaded. */
  String earlier;

  boolean loaded;
  boolean loading;

  /** What is at the bottom of the window; null for the newest message. */
  Place place;

  /** A message to go to when it is loaded, or null. */
  Entry wanted;

  /** The messages that bring files, by the numbers under which these can be saved. */
  private final List<Hash> files = new ArrayList<>();

  private int onTheWay;

  /**
   * A place in the history.
   *
   * @param bottom the lowest message that can be seen
   * @param hidden how many of its lines are below the window
   */
  record Place(Entry bottom, int hidden) {}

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
    if (line.last() != null) {
      activity = Math.max(activity, line.last().ts());
    }
  }

  /** Adds messages. They replace those that are there already, which may not have been readable. */
  void add(Collection<Entry> more) {
    more.forEach(entries::remove);
    entries.addAll(more);
    more.forEach(this::count);
    while (entries.size() > MAX_ENTRIES) {
      entries.pollFirst();
      earlier = null;
    }
  }

  /** Adds a message that has just come, and removes its copy that was on its way. */
  void arrived(Entry entry) {
    entries.stream()
        .filter(Entry::isOnTheWay)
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

  /** The number under which the file of a message can be saved, 0 while it is on its way. */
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
        .filter(entry -> entry.file() != null && !entry.isOnTheWay())
        .findFirst()
        .map(this::fileNumber)
        .orElse(0);
  }

  /**
   * Adds a message that is to be sent.
   *
   * @param file what it brings, or null
   */
  Entry send(String text, long ts, Address self, Attachment file) {
    Entry entry = Entry.onTheWay(onTheWay++, ts, self, text, file);
    entries.add(entry);
    place = null;
    accepted = true;
    return entry;
  }

  /** Remembers a message that asks for keys, unless the user wrote it. */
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

  /** Removes a message that was on its way. */
  void remove(Entry sent) {
    entries.remove(sent);
  }

  /** Says why a message is still on its way. */
  void remark(Entry sent, String remark) {
    if (entries.remove(sent)) {
      entries.add(sent.withRemark(remark));
    }
  }

  /** The first message by others after a place, null if there is none. */
  Entry firstAfter(long position, Address self) {
    return entries.stream()
        .filter(entry -> entry.hlc() > position && !entry.author().equals(self))
        .findFirst()
        .orElse(null);
  }

  /** Whether a message may become readable by another one. */
  boolean waitsForKey() {
    return entries.stream().anyMatch(Entry::waitsForKey);
  }

  /** The last message that the user wrote, if there is one. */
  Optional<Entry> lastOwn(Address self) {
    return entries.descendingSet().stream()
        .filter(entry -> entry.author().equals(self))
        .findFirst();
  }

  /** The hlc of the newest message that a node has stored, 0 if there is none. */
  long newest() {
    return entries.descendingSet().stream()
        .filter(entry -> !entry.isOnTheWay())
        .mapToLong(Entry::hlc)
        .findFirst()
        .orElse(0);
  }
}
