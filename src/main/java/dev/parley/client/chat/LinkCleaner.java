package dev.parley.client.chat;

import dev.parley.base.BoundedMap;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.LiveEvent;
import dev.parley.client.ParleyClient;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.Network;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.OwnGroups;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Revokes ended links wherever the user is an admin, while a client runs; see {@link
 * LinkClient#revokeEnded}. It works in the background, and what fails is tried again next time.
 */
final class LinkCleaner {

  private static final long FIRST_MS = Duration.ofMinutes(5).toMillis();
  private static final long PERIOD_MS = Duration.ofHours(1).toMillis();

  /** The number of latest accepted chats whose links are checked. */
  private static final int CHATS = 500;

  private final ParleyClient client;
  private final AtomicLong dueMs;

  /** Whether the user is an admin of a group. The node is asked once; events keep it up to date. */
  private final Map<Hash, Boolean> isAdmin =
      Collections.synchronizedMap(new BoundedMap<>(2 * CHATS));

  LinkCleaner(ParleyClient client) {
    this.client = client;
    this.dueMs = new AtomicLong(client.nowMs() + FIRST_MS);
  }

  void note(LiveEvent event) {
    if (event instanceof LiveEvent.GroupChange change) {
      isAdmin.put(change.op().chat(), change.standing() == Role.ADMIN);
    } else if (event instanceof LiveEvent.Ready) {
      // The stream may have missed a change of role.
      isAdmin.clear();
    }
  }

  /** Starts a round if it is time. The future tells when that has ended, and never fails. */
  Future<Void> runIfDue() {
    long nowMs = client.nowMs();
    long due = dueMs.get();
    if (nowMs < due || !dueMs.compareAndSet(due, nowMs + PERIOD_MS)) {
      return Future.succeededFuture();
    }
    return NetworkClient.of(client)
        .find()
        .compose(
            network ->
                network
                    .filter(Network::isAdmin)
                    .map(it -> clean(it.id()))
                    .orElseGet(Future::succeededFuture))
        .compose(done -> groups())
        .compose(this::cleanIfAdmin)
        .otherwiseEmpty();
  }

  private Future<List<Hash>> groups() {
    return client
        .conversations(InboxFilter.ACCEPTED, CHATS, null)
        .map(
            page ->
                page.conversations().stream()
                    .filter(line -> line.kind() != ChatKind.DM)
                    .map(Conversation::chat)
                    .toList());
  }

  private Future<Void> cleanIfAdmin(List<Hash> groups) {
    Future<Void> done = Future.succeededFuture();
    for (Hash group : groups) {
      done =
          done.compose(before -> isAdmin(group).otherwise(false))
              .compose(admin -> admin ? clean(group) : Future.succeededFuture());
    }
    return done;
  }

  private Future<Boolean> isAdmin(Hash group) {
    Boolean known = isAdmin.get(group);
    return known != null
        ? Future.succeededFuture(known)
        : new OwnGroups(client).isAdmin(group).onSuccess(role -> isAdmin.putIfAbsent(group, role));
  }

  private Future<Void> clean(Hash chat) {
    return LinkClient.of(client).revokeEnded(chat).otherwiseEmpty();
  }
}
