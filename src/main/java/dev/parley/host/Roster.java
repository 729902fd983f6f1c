package dev.parley.host;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NODE_SYNCING;

import dev.parley.client.ClosedException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.RefusedException;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.RosterSummary;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.List;
import java.util.function.Supplier;

/// Reads the roster of the embedded node, and the creators of groups, from its store. Unlike the
/// HTTP API, the store tells a removed key from an unknown one. Thread-safe.
final class Roster {

  private static final long POLL_MS = 100;

  /// How long a change at another instance may take to arrive by gossip.
  private static final long GOSSIP_MS = 3_000;

  /// How long to wait for a node that has just started to catch up with its peers.
  private static final long CATCH_UP_MS = 60_000;

  private final Vertx vertx;
  private final Addresses addresses;
  private final ParleyClientImpl client;

  Roster(Vertx vertx, Addresses addresses, ParleyClientImpl client) {
    this.vertx = vertx;
    this.addresses = addresses;
    this.client = client;
  }

  /// Uses a new client for each query, since a client is confined to one thread.
  private <R> Future<R> ask(Query<R> query) {
    return new ReaderClient(vertx, addresses, 1)
        .ask(query)
        .recover(failure ->
            Future.failedFuture(hasStoreStopped(failure) ? new ClosedException(failure) : failure));
  }

  private static boolean hasStoreStopped(Throwable failure) {
    return failure instanceof ReplyException reply
        && reply.failureType() == ReplyFailure.NO_HANDLERS;
  }

  Future<RosterSummary> summary() {
    return ask(new Query.CurrentRoster());
  }

  private Future<List<RosterStatus>> statusesOf(List<Address> keys) {
    return ask(new Query.RosterStatusesOf(keys)).map(RosterStatus.Page::rosterStatuses);
  }

  Future<RosterStatus> statusOf(Address key) {
    return statusesOf(List.of(key)).map(List::getFirst);
  }

  /// Whether a key is that of a link for nodes, even of one that has ended.
  Future<Boolean> isLinkForNodes(Address key) {
    return ask(new Query.InvitationOf(key, null))
        .map(offer -> offer.network() != null && offer.network().invitation().forNodes());
  }

  Future<Boolean> hasGroup(Hash chat) {
    return ask(new Query.KindOf(chat)).map(reply -> reply.kind() != null);
  }

  /// Whether a member of a group has created it. The list of its ops begins with the create.
  Future<Boolean> hasCreated(Address member, Hash group) {
    return ask(new Query.GroupOps(member, group, 1, null))
        .map(page -> page.ops().getFirst().author().equals(member))
        .recover(failure ->
            Refusal.of(failure) == Refusal.NOT_MEMBER || Refusal.of(failure) == Refusal.REMOVED
                ? Future.succeededFuture(false)
                : Future.failedFuture(failure));
  }

  /// Returns the status of a key. It is [RosterStatus#STRANGER] only once the node has caught up,
  /// since the node may be missing both an add and a removal until then. Blocks.
  RosterStatus awaitStatusOf(Address key) {
    return awaitCertain(() -> statusOf(key), RosterStatus.STRANGER);
  }

  /// Like [#hasCreated], but false only once the node has caught up. Blocks.
  boolean awaitCreated(Address member, Hash group) {
    return awaitCertain(() -> hasCreated(member, group), false);
  }

  /// Repeats a query while its result is `absent` and the node may still be missing records.
  private <T> T awaitCertain(Supplier<Future<T>> query, T absent) {
    for (long waitedMs = 0; waitedMs < CATCH_UP_MS; waitedMs += POLL_MS) {
      boolean hasCaughtUp = hasCaughtUp();
      T result = await(query.get());
      if (hasCaughtUp || !result.equals(absent)) {
        return result;
      }
      await(client.requests().pause(POLL_MS));
    }
    throw new RefusedException(
        NODE_SYNCING, "the node is still fetching records from the other instances: try again");
  }

  private boolean hasCaughtUp() {
    RosterSummary roster = await(summary());
    return roster.root() != null && (roster.nodes().size() == 1 || !await(client.isCatchingUp()));
  }

  /// Returns the statuses of users who are expected to exist. If some are unknown, it waits for the
  /// adds that another instance may have just made. Blocks.
  List<RosterStatus> awaitStatusesOf(List<Address> users) {
    for (long waitedMs = 0; ; waitedMs += POLL_MS) {
      List<RosterStatus> statuses = await(statusesOf(users));
      if (!statuses.contains(RosterStatus.STRANGER)
          || waitedMs >= GOSSIP_MS
          || await(summary()).nodes().size() == 1) {
        return statuses;
      }
      await(client.requests().pause(POLL_MS));
    }
  }
}
