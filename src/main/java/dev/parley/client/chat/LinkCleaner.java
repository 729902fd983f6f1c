package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;

import dev.parley.base.BoundedMap;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.ParleyClientImpl;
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

  private final ParleyClientImpl client;
  private final AtomicLong dueMs;

  /** Whether the user is an admin of a group. The node is asked once; events keep it up to date. */
  private final Map<Hash, Boolean> isAdmin =
      Collections.synchronizedMap(new BoundedMap<>(2 * CHATS));

  LinkCleaner(ParleyClientImpl client) {
    this.client = client;
    this.dueMs = new AtomicLong(client.nowMs() + FIRST_MS);
  }

  void note(LiveEvent event) {
    if (event instanceof GroupChangeImpl change) {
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
    return client.procedures().start(this::cleanAll).otherwiseEmpty();
  }

  private void cleanAll() {
    await(NetworkClient.of(client).find())
        .filter(Network::isAdmin)
        .ifPresent(network -> clean(network.id()));
    for (Conversation line :
        await(client.conversations(InboxFilter.ACCEPTED, CHATS, null)).conversations()) {
      if (line.kind() != ChatKind.DM && isAdmin(line.chat())) {
        clean(line.chat());
      }
    }
  }

  private boolean isAdmin(Hash group) {
    Boolean known = isAdmin.get(group);
    return known != null
        ? known
        : await(
            new OwnGroups(client)
                .isAdmin(group)
                .onSuccess(role -> isAdmin.putIfAbsent(group, role))
                .otherwise(false));
  }

  private void clean(Hash chat) {
    await(LinkClient.of(client).revokeEnded(chat).otherwiseEmpty());
  }
}
