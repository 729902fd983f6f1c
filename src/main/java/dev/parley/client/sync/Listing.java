package dev.parley.client.sync;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.Position;
import dev.parley.client.store.StoredChat;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Fetches the node's list of conversations into the store, and then the previews that are needed.
public final class Listing {

  /// Limits the search for previews: the chats per listing, and the pages per chat.
  private static final int MAX_SEARCHED_CHATS = 32;

  private static final int MAX_STEPS = 4;
  private static final int FIRST_PAGE = 8;

  private final DeviceSync sync;
  private final ParleyClientImpl plain;
  private final ChatStorageImpl storage;
  private final Map<Hash, ReplicaApi.Listed> newest = new HashMap<>();
  private final Map<Recipient, Conversation> listed = new LinkedHashMap<>();
  private int searchedChats;

  Listing(DeviceSync sync) {
    this.sync = sync;
    this.plain = sync.client.plain();
    this.storage = sync.storage;
  }

  /// Lists the latest conversations. Returns false if the node has more.
  public boolean fetch(InboxFilter only, int limit) {
    String after = null;
    for (int left = limit; left > 0; left -= ReplicaApi.MAX_PAGE) {
      ReplicaApi.Inbox page = sync.api.inbox(only, Math.min(left, ReplicaApi.MAX_PAGE), after);
      newest.putAll(page.newest());
      List<Conversation> behind =
          storage.write(() -> page.rows().conversations().stream().filter(this::store).toList());
      for (Conversation row : behind) {
        resendReadPosition(row);
      }
      after = page.rows().next();
      if (after == null) {
        return true;
      }
    }
    return false;
  }

  private void resendReadPosition(Conversation row) {
    long stored = storage.chats().get(row.recipient()).readPosition;
    long position = ReadReceipts.toResend(storage.history(), row.chat(), stored, plain.nowMs());
    if (position > row.readPosition()) {
      await(plain.markRead(row.recipient(), position).otherwiseEmpty());
    }
  }

  /// Lists the message requests, and then the accepted conversations. The reverse order would miss
  /// a request that is accepted in between. Returns false if the node has more accepted
  /// conversations.
  public boolean fetchBoth(int maxAccepted, int maxRequests) {
    fetch(InboxFilter.REQUESTS, maxRequests);
    return fetch(InboxFilter.ACCEPTED, maxAccepted);
  }

  /// Stores a row of the node's list. Returns whether the node has lost the user's read position.
  private boolean store(Conversation row) {
    listed.put(row.recipient(), row);
    StoredChat before = storage.chats().get(row.recipient());
    storage
        .chats()
        .update(
            row.recipient(),
            chat -> {
              chat.kind = row.kind();
              chat.isAccepted = row.accepted() || chat.isAccepted && row.peer() != null;
              chat.isRemoved = false;
              chat.readPosition = Math.max(chat.readPosition, row.readPosition());
              chat.addPeerRead(row.peerRead());
              chat.listedHlc = row.lastHlc();
              chat.listedUnread = Math.max(0, row.unread());
              chat.isListedUnreadCapped = row.unreadCapped();
            });
    return row.readPosition() < before.readPosition && (row.accepted() || row.peer() != null);
  }

  public boolean has(Recipient chat) {
    return listed.containsKey(chat);
  }

  /// The rows as the node has listed them, without previews.
  public Collection<Conversation> rows() {
    return listed.values();
  }

  /// Fetches a group's new ops, which also detects that the user is no longer a member.
  public void fetchOps(Recipient.Group group) {
    GroupState state = sync.groupState(group);
    if (!has(group)
        || !state.membership(plain.address()).isMember()
        || !requireNonNull(listed.get(group)).title().equals(state.requireGroup().title())) {
      sync.readGroup(group);
    }
  }

  /// Ensures that a chat's newest user-visible message and its changes are stored.
  ///
  /// @param newestShown looks up that message's position in the store
  public void fetchPreview(Recipient chat, Supplier<@Nullable Position> newestShown) {
    StoredChat known = storage.chats().get(chat);
    // Checks that the message of an earlier preview is still stored, since it may have disappeared.
    boolean hasPreview =
        known.previewedHlc == known.listedHlc
            && (known.listedHlc == 0 || known.hasBeginning || newestShown.get() != null);
    if (hasPreview || !has(chat)) {
      return;
    }
    ReplicaApi.Listed last = newest.get(chat.chat(plain.address()));
    Message message = last == null ? null : last.verify(chat, plain.address(), new ArrayList<>());
    if (message != null) {
      sync.inGroup(
          chat,
          () -> sync.ingest.take(chat, List.of(message), stored -> stored.addFirst(message.hlc())));
    }
    if (message != null && Position.of(message).equals(newestShown.get())
        || search(chat, newestShown)) {
      storage.chats().update(chat, stored -> stored.previewedHlc = known.listedHlc);
    }
  }

  /// Pages back to find a preview, when the newest record is a change or a control message, or was
  /// too long for the node's list.
  private boolean search(Recipient chat, Supplier<@Nullable Position> newestShown) {
    if (++searchedChats > MAX_SEARCHED_CHATS) {
      return false;
    }
    CatchUp pass = sync.catchUp(chat);
    for (int steps = 0, limit = FIRST_PAGE; steps < MAX_STEPS; steps++, limit *= FIRST_PAGE) {
      pass.fetch(limit);
      if (pass.covers(Objects.requireNonNullElse(newestShown.get(), Position.START))) {
        break;
      }
    }
    return true;
  }
}
