package dev.parley.client.chat;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ParleyClient;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.Network;
import dev.parley.client.network.NetworkClient;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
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

  LinkCleaner(ParleyClient client) {
    this.client = client;
    this.dueMs = new AtomicLong(client.nowMs() + FIRST_MS);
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
            network -> clean(network.filter(Network::isAdmin).map(Network::id).stream().toList()))
        .compose(done -> groups())
        .compose(this::clean)
        .otherwiseEmpty();
  }

  /** The node lists no links to a user who is no admin of the group. */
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

  private Future<Void> clean(List<Hash> chats) {
    LinkClient links = LinkClient.of(client);
    Future<Void> done = Future.succeededFuture();
    for (Hash chat : chats) {
      done = done.compose(before -> links.revokeEnded(chat).otherwiseEmpty());
    }
    return done;
  }
}
