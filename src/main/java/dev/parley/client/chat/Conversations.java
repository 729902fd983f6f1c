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

/// Lists the user's conversations from the local store, after merging the node's list into it. The
/// methods block.
final class Conversations {

  static final int MAX_CHATS = 10_000;

  /// Limits the message requests fetched for the first page, since strangers can create any number.
  private static final int LATEST_REQUESTS = 500;

  private final ChatReader reader;
  private final ChatStorageImpl storage;
  private final Address self;

  /// A chat with its sort key in the conversation list.
  private record Positioned(StoredChat chat, Position position) {}

  Conversations(ChatReader reader) {
    this.reader = reader;
    this.storage = reader.storage;
    this.self = reader.client.plain().address();
  }

  /// See [ChatClient#conversations].
  ReadResult<ConversationPage> list(InboxFilter only, int limit, @Nullable String after) {
    Position before = after == null ? Position.END : Position.before(after);
    Listing listing = reader.sync.listing();
    RuntimeException failure = ChatReader.tryToFetch(() -> fetch(listing, only, after == null));
    List<Positioned> all =
        sorted(only).stream().filter(one -> one.position.isBefore(before)).toList();
    return page(listing, all, limit, failure);
  }

  /// @param failure why the node's list could not be fetched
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
    // Also fetches the message requests if an accepted chat is missing: a node that has deleted all
    // of the user's messages lists a contact as a request.
    if (only == InboxFilter.ACCEPTED
        && sorted(only).stream().anyMatch(one -> !listing.has(one.chat.recipient))) {
      listing.fetch(InboxFilter.REQUESTS, LATEST_REQUESTS);
    }
  }

  /// Returns the stored chats, plus contacts whose messages the node has deleted, most recent
  /// first.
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
        .filter(chat ->
            only == InboxFilter.ALL || view.isAccepted(chat) == (only == InboxFilter.ACCEPTED))
        .map(chat ->
            new Positioned(chat, Position.of(sortHlcOf(chat, contacts), chat.recipient.chat(self))))
        // Omits dialogs that were opened but have no messages.
        .filter(one -> one.position.hlc() > 0 || one.chat.kind != ChatKind.DM)
        .sorted(Comparator.comparing(Positioned::position).reversed())
        .toList();
  }

  /// Returns the HLC timestamp by which a chat is sorted. Messages known to be edits, reactions or
  /// other changes do not move it up.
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

  /// Returns the activity time of a conversation. A group without messages uses the time of the
  /// user's join.
  private long timeOf(Conversation row) {
    GroupState group =
        row.lastHlc() == 0 && row.peer() == null ? reader.client.knownGroupState(row.chat()) : null;
    return group == null ? row.lastHlc() : group.membership(self).since();
  }

  /// Fetches the data for one row of the list. Returns only failures that affect all chats, so that
  /// one unreadable chat does not hide the others.
  private @Nullable RuntimeException fetchRow(Listing listing, Recipient chat, Blocking blocking) {
    RuntimeException failure =
        ChatReader.tryToFetch(() -> {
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

  /// Builds the list row of a chat; empty if it is blocked or deleted, or the user is no longer a
  /// member.
  private Optional<Conversation> row(Positioned positioned, StoreView view) {
    SharedSettings settings = view.blocking.settings();
    Recipient with = positioned.chat.recipient;
    StoredChat chat = storage.chats().get(with);
    Conversation row = view.row(chat);
    // Hides the user's own dialog while it contains only device-to-device messages.
    boolean hasNoNotes =
        self.equals(row.peer()) && row.last() == null && !settings.isAccepted(with, 0);
    GroupState group = view.facts(with).group();
    // Checks the local ops too, since a restored node may still list a group from which the user
    // was removed.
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

  /// Syncs the accepted chats to the user's other devices, since nodes do not keep that state
  /// permanently.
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
