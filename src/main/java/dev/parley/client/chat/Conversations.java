package dev.parley.client.chat;

import static java.util.Objects.requireNonNull;

import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.http.Results.ConversationImpl;
import dev.parley.client.http.Results.ConversationPageImpl;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.FullMessage;
import dev.parley.client.store.Position;
import dev.parley.client.store.StoredChat;
import dev.parley.client.sync.Listing;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the user's conversations: it takes the node's list into the store, and shows the store. The
 * methods block.
 */
final class Conversations {

  static final int MAX_CHATS = 10_000;

  /** Strangers can make any number of requests, so the first page looks only at the latest ones. */
  private static final int LATEST_REQUESTS = 500;

  private final ChatReader reader;
  private final ChatStorageImpl storage;
  private final Address self;

  /** A chat with its place in the list. */
  private record Positioned(StoredChat chat, Position position) {}

  Conversations(ChatReader reader) {
    this.reader = reader;
    this.storage = reader.storage;
    this.self = reader.client.plain().address();
  }

  /** See {@link ChatClient#conversations}. */
  ReadResult<ConversationPage> list(InboxFilter only, int limit, @Nullable String after) {
    Position before = after == null ? Position.END : Position.before(after);
    Listing listing = reader.sync.listing();
    RuntimeException failure = ChatReader.tryToFetch(() -> fetch(listing, only, after == null));
    List<Positioned> all =
        sorted(only).stream().filter(one -> one.position.isBefore(before)).toList();
    return page(listing, all, limit, failure);
  }

  /**
   * @param failure why the node's list could not be fetched
   */
  private ReadResult<ConversationPage> page(
      Listing listing, List<Positioned> all, int limit, @Nullable RuntimeException failure) {
    if (failure != null && storage.chats().all().isEmpty()) {
      throw failure;
    }
    // The rows share the settings, but not a view, which caches what fetchRow changes.
    Blocking blocking = reader.blocking();
    List<Conversation> rows = new ArrayList<>();
    Iterator<Positioned> left = all.iterator();
    Positioned last = null;
    while (rows.size() < limit && left.hasNext()) {
      last = left.next();
      failure = failure == null ? fetchRow(listing, last.chat.recipient, blocking) : failure;
      row(last, reader.view(blocking)).ifPresent(rows::add);
    }
    noteAccepted(rows);
    if (failure == null) {
      reader.eraseDue();
    }
    rows.sort(Comparator.comparingLong(this::timeOf).reversed());
    return new ReadResultImpl<>(
        new ConversationPageImpl(
            rows, left.hasNext() ? requireNonNull(last).position.toString() : null),
        failure);
  }

  private void fetch(Listing listing, InboxFilter only, boolean isFirstPage) {
    reader.prepare();
    listing.fetch(only, only == InboxFilter.REQUESTS && isFirstPage ? LATEST_REQUESTS : MAX_CHATS);
    // A node that has deleted all of the user's messages lists a contact as a request.
    if (only == InboxFilter.ACCEPTED
        && sorted(only).stream().anyMatch(one -> !listing.has(one.chat.recipient))) {
      listing.fetch(InboxFilter.REQUESTS, LATEST_REQUESTS);
    }
  }

  /** The stored chats, and the contacts whose messages the node has deleted. The latest first. */
  private List<Positioned> sorted(InboxFilter only) {
    StoreView view = reader.view();
    SharedSettings settings = view.blocking.settings();
    Map<Recipient, StoredChat> chats = new HashMap<>();
    storage.chats().all().forEach(chat -> chats.put(chat.recipient, chat));
    Map<Address, Instant> contacts = settings.contacts();
    contacts
        .keySet()
        .forEach(peer -> chats.computeIfAbsent(new Recipient.Peer(peer), StoredChat::new));
    Stream.concat(
            reader.dialogs.accepted().keySet().stream(),
            settings.formerKeys().stream()
                .filter(key -> reader.client.knownKeyChanges().isOut(key)))
        .forEach(earlier -> chats.remove(new Recipient.Peer(earlier)));
    return chats.values().stream()
        .filter(chat -> !chat.isRemoved && !view.blocking.hidesDialog(chat.recipient))
        .filter(
            chat ->
                only == InboxFilter.ALL || view.isAccepted(chat) == (only == InboxFilter.ACCEPTED))
        .map(
            chat ->
                new Positioned(
                    chat, Position.of(sortHlcOf(chat, contacts), chat.recipient.chat(self))))
        // A dialog that was only opened is no conversation yet.
        .filter(one -> one.position.hlc() > 0 || one.chat.kind != ChatKind.DM)
        .sorted(Comparator.comparing(Positioned::position).reversed())
        .toList();
  }

  /** A change moves no chat up, once the device knows that it is one. */
  private static long sortHlcOf(StoredChat chat, Map<Address, Instant> contacts) {
    long hlc =
        chat.activity > 0 && chat.previewedHlc == chat.listedHlc
            ? chat.activity
            : Math.max(chat.activity, chat.listedHlc);
    return hlc == 0
            && chat.recipient instanceof Recipient.Peer peer
            && contacts.containsKey(peer.address())
        ? Hlc.of(contacts.get(peer.address()).toEpochMilli(), 1)
        : hlc;
  }

  /** A group without messages has the place of the user's join. */
  private long timeOf(Conversation row) {
    GroupState group =
        row.lastHlc() == 0 && row.peer() == null ? reader.client.knownGroupState(row.chat()) : null;
    return group == null ? row.lastHlc() : group.membership(self).since();
  }

  /** Returns a failure that concerns all chats. A chat that can't be read hides no other. */
  private @Nullable RuntimeException fetchRow(Listing listing, Recipient chat, Blocking blocking) {
    RuntimeException failure =
        ChatReader.tryToFetch(
            () -> {
              if (chat instanceof Recipient.Group group) {
                listing.fetchOps(group);
              }
              listing.fetchPreview(
                  chat,
                  () ->
                      Optional.ofNullable(reader.view(blocking).newest(chat))
                          .map(FullMessage::position)
                          .orElse(null));
              FullMessage newest = reader.view(blocking).newest(chat);
              if (newest != null && newest.read().awaitsKey()) {
                reader.sync.decryptWaiting(chat);
              }
            });
    return Backfill.isGeneral(failure) ? failure : null;
  }

  /** Empty if blocking hides the chat, or the user has deleted it or is no longer in it. */
  private Optional<Conversation> row(Positioned positioned, StoreView view) {
    SharedSettings settings = view.blocking.settings();
    Recipient with = positioned.chat.recipient;
    StoredChat chat = storage.chats().get(with);
    Conversation row = view.row(chat);
    // The user's own dialog also has the messages between devices.
    boolean hasNoNotes =
        self.equals(row.peer()) && row.last() == null && !settings.isAccepted(with, 0);
    GroupState group = view.facts(with).group();
    // A node that was restored may still list a group whose ops on this device have the removal.
    if (chat.isRemoved
        || group != null && !group.membership(self).isMember()
        || hasNoNotes
        || !row.accepted() && view.blocking.isInvitation(with, group)) {
      return Optional.empty();
    } else if (settings.isUnlisted(with, Hlc.physicalMs(view.joined(with)))) {
      if (row.last() == null && row.unread() == 0) {
        return Optional.empty();
      }
      storage.shared().addReturn(with, settings, view.nowMs);
    }
    return Optional.of(
        row.last() == null && row.peer() != null
            ? withLastHlc(row, positioned.position.hlc())
            : row);
  }

  /** Tells the user's other devices which chats are accepted, since nodes forget that. */
  private void noteAccepted(List<Conversation> rows) {
    StoreView view = reader.view();
    List<DeviceMap.Accepted> accepted = new ArrayList<>();
    for (Conversation row : rows) {
      long joined = view.joined(row.recipient());
      if (row.accepted() && (row.peer() != null || joined != 0)) {
        accepted.add(
            new DeviceMap.Accepted(
                row.recipient(), joined, joined == 0 ? row.activityMs() : Hlc.physicalMs(joined)));
      }
    }
    storage.shared().addAccepted(accepted, view.nowMs);
  }

  private static Conversation withLastHlc(Conversation row, long hlc) {
    return new ConversationImpl(
        row.chat(),
        row.kind(),
        row.peer(),
        row.title(),
        row.accepted(),
        hlc,
        row.last(),
        row.unread(),
        row.unreadCapped(),
        row.readPosition(),
        row.peerRead());
  }
}
