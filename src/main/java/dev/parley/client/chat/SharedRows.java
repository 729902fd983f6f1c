package dev.parley.client.chat;

import dev.parley.client.Content;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.history.Answer;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.InboxFilter;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;

/** Applies the shared settings to a node's list of conversations, and notes the contacts in it. */
final class SharedRows {

  private static final int PAGE = 500;
  private static final int PAGES = 40;

  /** How many of the newest requests are searched for a contact that the node has forgotten. */
  private static final int REQUESTS = 50;

  private final EncryptedClient client;
  private final ParleyClient plain;
  private final DeviceMap map;
  private final Address self;

  SharedRows(EncryptedClient client, DeviceMap map) {
    this.client = client;
    this.plain = client.plain();
    this.map = map;
    this.self = plain.address();
  }

  /** Makes the peer of a dialog a contact. It never fails. */
  Future<Void> accept(Recipient dialog) {
    return plain
        .<Void>compute(
            () -> {
              map.addAccepted(
                  List.of(new DeviceMap.Accepted(dialog, 0, plain.nowMs())), plain.nowMs());
              return null;
            })
        .otherwiseEmpty();
  }

  /** Leaves out the user's own dialog if it has only the messages between devices. */
  Future<ConversationPage> withoutSettings(ConversationPage page) {
    return plain.compute(
        () ->
            new ConversationPage(
                page.conversations().stream()
                    .filter(row -> !self.equals(row.peer()) || hasNotes(row))
                    .toList(),
                page.next()));
  }

  private boolean hasNotes(Conversation own) {
    return own.last() != null && own.last().type() == Content.Type.TEXT.number()
        || map.read().isAccepted(own.recipient(), 0);
  }

  /** Leaves out the deleted chats, and accepts those that another device has accepted. */
  Future<ConversationPage> apply(ConversationPage page) {
    return plain.compute(
        () -> {
          SharedSettings settings = map.read();
          List<Conversation> rows = new ArrayList<>();
          List<DeviceMap.Accepted> accepted = new ArrayList<>();
          for (Conversation row : page.conversations()) {
            long joined = joined(row);
            if (row.accepted() && joined != Long.MAX_VALUE) {
              accepted.add(
                  new DeviceMap.Accepted(
                      row.recipient(),
                      joined,
                      joined == 0 ? row.activityMs() : Hlc.physicalMs(joined)));
            }
            apply(row, joined, settings).ifPresent(rows::add);
          }
          map.addAccepted(accepted, plain.nowMs());
          return new ConversationPage(rows, page.next());
        });
  }

  /** 0 in a dialog, and the highest number if the group is not known. */
  private long joined(Conversation row) {
    if (row.peer() != null) {
      return 0;
    }
    GroupState state = client.knownGroupState(row.chat());
    return state == null || !state.membership(self).isMember()
        ? Long.MAX_VALUE
        : state.membership(self).since();
  }

  private Optional<Conversation> apply(Conversation row, long joined, SharedSettings settings) {
    Recipient chat = row.recipient();
    boolean hasOnlySettings = self.equals(row.peer()) && row.last() == null;
    boolean isEmpty =
        hasOnlySettings
            || settings.isDeleted(
                chat, row.lastHlc(), row.last() == null ? null : row.last().author());
    if (settings.isUnlisted(chat, joined == Long.MAX_VALUE ? 0 : Hlc.physicalMs(joined))) {
      // Without a preview, the newest record may be a change of a deleted message.
      if (isEmpty || row.last() == null && row.unread() == 0) {
        return Optional.empty();
      }
      map.addReturn(chat, settings, plain.nowMs());
    }
    return Optional.of(
        new Conversation(
            row.chat(),
            row.kind(),
            row.peer(),
            row.title(),
            row.accepted() || settings.isAccepted(chat, joined),
            hasOnlySettings ? 0 : row.lastHlc(),
            isEmpty ? null : row.last(),
            isEmpty ? 0 : row.unread(),
            !isEmpty && row.unreadCapped(),
            row.readPosition(),
            row.peerRead()));
  }

  /** Adds to the last page the contacts that the node does not list, since it has no message. */
  Future<Answer<ConversationPage>> complete(
      Answer<ConversationPage> answer, InboxFilter only, int limit, String after) {
    boolean isCut = answer.isLocal() && answer.page().conversations().size() >= limit;
    if (only == InboxFilter.REQUESTS || isCut || answer.page().next() != null) {
      return Future.succeededFuture(answer);
    }
    boolean isLive = !answer.isLocal();
    return plain
        .compute(() -> missing(answer.page()))
        .compose(
            missing ->
                withoutListed(missing, only, PAGE, null, isLive && after != null ? PAGES : 0))
        .compose(
            missing ->
                withoutListed(
                    missing,
                    InboxFilter.REQUESTS,
                    REQUESTS,
                    null,
                    isLive && only == InboxFilter.ACCEPTED ? 1 : 0))
        .compose(missing -> plain.compute(() -> answer.with(with(answer.page(), missing))));
  }

  private Map<Address, Instant> missing(ConversationPage page) {
    SharedSettings settings = map.read();
    Map<Address, Instant> missing = new HashMap<>(settings.contacts());
    page.conversations().forEach(row -> missing.remove(row.peer()));
    missing.keySet().removeIf(peer -> settings.isUnlisted(new Recipient.Peer(peer), 0));
    settings.formerKeys().stream()
        .filter(key -> client.knownKeyChanges().isOut(key))
        .forEach(missing::remove);
    return missing;
  }

  private Future<Map<Address, Instant>> withoutListed(
      Map<Address, Instant> missing, InboxFilter only, int limit, String after, int pages) {
    if (missing.isEmpty() || pages == 0) {
      return Future.succeededFuture(missing);
    }
    return plain
        .conversations(only, limit, after)
        .compose(
            page -> {
              page.conversations().forEach(row -> missing.remove(row.peer()));
              return withoutListed(
                  missing, only, limit, page.next(), page.next() == null ? 0 : pages - 1);
            });
  }

  private ConversationPage with(ConversationPage page, Map<Address, Instant> contacts) {
    Queue<Conversation> added =
        new PriorityQueue<>(Comparator.comparingLong(Conversation::lastHlc).reversed());
    contacts.forEach(
        (peer, time) ->
            added.add(
                new Conversation(
                    new Recipient.Peer(peer).chat(self),
                    ChatKind.DM,
                    peer,
                    "",
                    true,
                    Hlc.of(time.toEpochMilli(), 0),
                    null,
                    0,
                    false,
                    0,
                    null)));
    List<Conversation> rows = new ArrayList<>();
    for (Conversation row : page.conversations()) {
      while (!added.isEmpty() && row.lastHlc() != 0 && added.peek().lastHlc() > row.lastHlc()) {
        rows.add(added.remove());
      }
      rows.add(row);
    }
    while (!added.isEmpty()) {
      rows.add(added.remove());
    }
    return new ConversationPage(rows, null);
  }
}
