package dev.parley.node.http.roster;

import dev.parley.base.async.Alarm;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.bus.RosterWatch;
import dev.parley.node.http.events.StreamQuota;
import dev.parley.node.pool.Readiness;
import dev.parley.protocol.Address;
import dev.parley.protocol.Limits;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Follows the roster for access control, and ends the streams and push subscriptions of users who
/// are no longer in it.
public final class RosterVerticle extends VerticleBase {

  /// The interval of the periodic check for removed users, which covers failed checks and streams
  /// that raced with one.
  private static final long CHECK_MS = 1_000;

  /// The number of uneventful checks after which the longer idle interval applies.
  private static final int QUICK_CHECKS = 30;

  private static final long IDLE_CHECK_MS = 10_000;

  private static final int USERS_PER_QUERY = 500;

  /// The longest time for which a signed request can be replayed, if its clock was 30 seconds
  /// ahead.
  private static final long REPLAY_MS = 2 * Limits.REQUEST_WINDOW_MS;

  private final Addresses addresses;
  private final InstantSource clock;
  private final Members members;
  private final GuestMailboxes guests;
  private final StreamQuota streams;
  private final Subscribers subscribers;
  private final Readiness readiness;
  private ReaderClient reader;
  private RosterWatch watch;
  private Alarm ticks;
  private int quickChecks;
  private boolean isChecking;
  private long checkedRemoval = -1;
  private List<Address> nodes = List.of();
  private long endStreamsAtMs = Long.MAX_VALUE;

  public RosterVerticle(
      Addresses addresses,
      InstantSource clock,
      Members members,
      GuestMailboxes guests,
      StreamQuota streams,
      Subscribers subscribers,
      Readiness readiness) {
    this.addresses = addresses;
    this.clock = clock;
    this.members = members;
    this.guests = guests;
    this.streams = streams;
    this.subscribers = subscribers;
    this.readiness = readiness;
  }

  @Override
  public Future<?> start() {
    reader = new ReaderClient(vertx, addresses, 10);
    ticks = Alarm.of(vertx, this::tick);
    watch = new RosterWatch(vertx, addresses, this::changed);
    // In a cluster the store may start later. Access control denies access until then.
    return Future.all(guests.listen(), watch.refresh().otherwiseEmpty());
  }

  @Override
  public Future<?> stop() {
    return watch.close();
  }

  private void checkOften() {
    quickChecks = QUICK_CHECKS;
    ticks.within(CHECK_MS);
  }

  private void tick() {
    quickChecks = Math.max(0, quickChecks - 1);
    ticks.within(quickChecks > 0 || endStreamsAtMs != Long.MAX_VALUE ? CHECK_MS : IDLE_CHECK_MS);
    check();
    endReplayedStreams();
    guests.removeExpired();
  }

  private void changed(RosterSummary roster) {
    members.update(roster);
    List<Address> before = nodes;
    nodes = members.roster().nodes().stream().map(RosterSummary.Node::address).toList();
    if (!nodes.containsAll(before)) {
      endStreamsAtMs = clock.millis() + REPLAY_MS;
      checkOften();
    }
    if (members.roster().lastRemoval() != checkedRemoval) {
      checkOften();
      check();
    }
  }

  /// After a node's removal, ends all event streams once the replay window has passed, since that
  /// node may have opened some by replaying its users' requests. Clients reconnect.
  private void endReplayedStreams() {
    if (clock.millis() > endStreamsAtMs) {
      endStreamsAtMs = Long.MAX_VALUE;
      streams.endAll(_ -> true);
    }
  }

  private void check() {
    if (isChecking || members.roster().root() == null) {
      return;
    }
    if (!members.hasNode()) {
      streams.endAll(_ -> true);
    }
    isChecking = true;
    checkedRemoval = members.roster().lastRemoval();
    List<Address> unknown =
        Stream.concat(streams.users().stream(), subscribers.users().stream())
            .filter(user -> !members.isCached(user))
            .distinct()
            .toList();
    checkFrom(0, unknown)
        .onFailure(_ -> checkOften())
        .onComplete(_ -> {
          isChecking = false;
          changed(members.roster());
        });
  }

  private Future<Void> checkFrom(int first, List<Address> users) {
    if (first >= users.size()) {
      return Future.succeededFuture();
    }
    int end = Math.min(users.size(), first + USERS_PER_QUERY);
    return members
        .outsiders(reader, List.copyOf(users.subList(first, end)))
        .compose(this::disconnect)
        .compose(_ -> checkFrom(end, users));
  }

  private Future<?> disconnect(Set<Address> outsiders) {
    if (outsiders.isEmpty()) {
      return Future.succeededFuture();
    }
    streams.endAll(outsiders::contains);
    // The pool may have sent the subscriptions of members whose joins are still in transit.
    return readiness.isCatchingUp()
        ? Future.succeededFuture()
        : unsubscribe(List.copyOf(outsiders));
  }

  /// Removes push subscriptions, except those of applicants, who may have been approved just now.
  private Future<?> unsubscribe(List<Address> users) {
    return reader
        .rosterStatuses(users)
        .onSuccess(statuses -> {
          for (int i = 0; i < users.size(); i++) {
            if (statuses.get(i) != RosterStatus.WAITING && !statuses.get(i).isPerson()) {
              subscribers.removeAll(users.get(i));
            }
          }
        });
  }
}
