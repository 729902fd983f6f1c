package dev.parley.client.chat;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.devices.SharedSettings;
import dev.parley.protocol.Address;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The user's conversations, sorted by latest activity: pinned ones first, message requests and
 * archived ones last.
 */
public final class ChatList {

  /** Only requests are limited: strangers can make any number, but only the user can accept. */
  private static final int MAX_REQUESTS = 1_000;

  private static final Comparator<Chat> ORDER =
      Comparator.comparing(Chat::isRequest)
          .thenComparing(Comparator.<Chat>comparingLong(chat -> chat.activity).reversed());

  private final Map<Recipient, Chat> chats = new LinkedHashMap<>();
  private final ChatReader reader;
  private Blocking blocking;
  private Chat open;

  ChatList(Address self, ChatReader reader) {
    this.reader = reader;
    this.blocking = Blocking.of(self, SharedSettings.NONE);
  }

  /** The blocked users. */
  public Set<Address> blocked() {
    return Collections.unmodifiableSet(blocking.users());
  }

  /** What the user's devices agree on. */
  public SharedSettings settings() {
    return blocking.settings();
  }

  public boolean isMuted(Chat chat) {
    return settings().isMuted(chat.recipient, now());
  }

  public boolean isPinned(Chat chat) {
    return settings().pinnedAt(chat.recipient).isPresent();
  }

  public boolean isArchived(Chat chat) {
    return settings().isArchived(chat.recipient, newestHlc(chat), now());
  }

  private static long newestHlc(Chat chat) {
    return Math.max(chat.listedHlc, chat.newest());
  }

  private Instant now() {
    return Instant.ofEpochMilli(reader.nowMs());
  }

  /** Applies other settings. Returns whether the chats have to be listed again. */
  boolean apply(Blocking changed) {
    SharedSettings before = settings();
    blocking = changed;
    List<Recipient> gone = new ArrayList<>(settings().deletedSince(before));
    Map<Address, Address> oldKeys = settings().newKeys();
    oldKeys.keySet().removeAll(before.newKeys().keySet());
    oldKeys.keySet().forEach(old -> gone.add(new Recipient.Peer(old)));
    for (Recipient one : gone) {
      find(one)
          .ifPresent(
              chat -> {
                chat.unload();
                if (chat != open) {
                  remove(chat);
                }
              });
    }
    Stream<Recipient> unlisted =
        settings().contacts().keySet().stream()
            .<Recipient>map(Recipient.Peer::new)
            .filter(peer -> !chats.containsKey(peer));
    return !gone.isEmpty()
        || Stream.concat(unlisted, unaccepted().stream().map(Chat::recipient))
            .anyMatch(chat -> settings().isAccepted(chat, 0) && !before.isAccepted(chat, 0));
  }

  /** Applies another list of blocked users. Messages and requests have to be loaded again. */
  void block(Blocking changed) {
    blocking = changed;
    if (open != null && isBlocked(open)) {
      open = null;
    }
    chats.values().removeIf(chat -> !chat.accepted && chat != open);
    chats.values().forEach(Chat::unload);
  }

  /** The open conversation, null for none. */
  public Chat open() {
    return open;
  }

  void open(Chat chat) {
    open = chat;
  }

  /** Returns the conversation with a recipient, and creates it if there is none. */
  public Chat with(Recipient recipient) {
    Chat known = chats.get(recipient);
    if (known != null) {
      return known;
    }
    List<Chat> requests = unaccepted();
    if (requests.size() >= MAX_REQUESTS) {
      requests.stream()
          .sorted(ORDER)
          .skip(MAX_REQUESTS / 2)
          .filter(chat -> chat != open)
          .forEach(chat -> chats.remove(chat.recipient));
    }
    Chat chat = new Chat(recipient, blocking.self(), reader::nowMs);
    chats.put(recipient, chat);
    return chat;
  }

  Collection<Chat> all() {
    return chats.values();
  }

  List<Chat> unaccepted() {
    return chats.values().stream().filter(chat -> !chat.accepted).toList();
  }

  public Optional<Chat> find(Recipient recipient) {
    return Optional.ofNullable(chats.get(recipient));
  }

  void remove(Chat chat) {
    chats.remove(chat.recipient);
    if (open == chat) {
      open = null;
    }
  }

  /** Updates the conversations from the node's list. */
  void update(List<Conversation> lines) {
    lines.forEach(line -> with(line.recipient()).update(line));
    if (open != null && open.loaded) {
      open.unread = 0;
    }
  }

  /** The conversations in order, without those of blocked people. */
  public List<Chat> sorted() {
    Map<Chat, Long> ranks = new LinkedHashMap<>();
    for (Chat chat : chats.values()) {
      if (!isBlocked(chat)) {
        ranks.put(chat, settings().rank(chat.recipient, newestHlc(chat), now()));
      }
    }
    return ranks.keySet().stream()
        .sorted(Comparator.<Chat>comparingLong(ranks::get).thenComparing(ORDER))
        .toList();
  }

  boolean isBlocked(Address user) {
    return blocking.hides(user);
  }

  public boolean isBlocked(Chat chat) {
    return blocking.hidesDialog(chat.recipient);
  }

  /** The next conversation with unread messages after the open one; wraps around at the end. */
  public Optional<Chat> nextUnread() {
    List<Chat> sorted = sorted();
    int from = sorted.indexOf(open) + 1;
    List<Chat> turned = new ArrayList<>(sorted.subList(from, sorted.size()));
    turned.addAll(sorted.subList(0, from));
    return Stream.of(false, true)
        .flatMap(request -> turned.stream().filter(chat -> chat.isRequest() == request))
        .filter(chat -> chat.unread > 0 && chat != open)
        .findFirst();
  }

  /** The conversation {@code step} lines below the open one; a negative number means above. */
  public Optional<Chat> neighbour(int step) {
    List<Chat> sorted = sorted();
    int at = sorted.indexOf(open);
    return numbered(at < 0 ? 1 : at + step + 1);
  }

  /** The conversation with a number in the list, from 1. */
  public Optional<Chat> numbered(int number) {
    List<Chat> sorted = sorted();
    return number < 1 || number > sorted.size()
        ? Optional.empty()
        : Optional.of(sorted.get(number - 1));
  }
}
