package dev.parley.node.push;

import dev.parley.base.BoundedMap;
import dev.parley.base.TokenBucket;
import dev.parley.base.TokenBuckets;
import dev.parley.node.bus.Notification;
import dev.parley.protocol.Address;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Rate limits for pushes: a token bucket for each user, and one for each source of a user's
/// pushes, so that a flood delays nobody else. A push over a limit is deferred. Any push settles
/// all of its user's deferred ones, since the browser fetches everything that is new. Not
/// thread-safe.
final class PushLimits {

  private static final int MAX_SOURCES = 50_000;

  /// The limit per user, since push services throttle browser wake-ups.
  private static final int PER_SECOND = 1;

  private static final int BURST = 30;

  /// The limit per source: a burst, and then one push per interval.
  private enum Rate {
    ORDINARY(20, 30),
    STRICT(5, 600);

    final int burst;
    final int intervalSeconds;

    Rate(int burst, int intervalSeconds) {
      this.burst = burst;
      this.intervalSeconds = intervalSeconds;
    }
  }

  /// @param author null for all applicants together, since a new key costs nothing
  private record Source(Address user, @Nullable Address author, Rate rate) {

    static Source of(Address user, Notification notification) {
      return switch (notification.cause()) {
        case TEXT, INVITATION, APPROVAL -> new Source(user, notification.author(), Rate.ORDINARY);
        case MENTION -> new Source(user, notification.author(), Rate.STRICT);
        case REQUEST -> new Source(user, null, Rate.STRICT);
      };
    }
  }

  private final TokenBuckets<Address> users =
      new TokenBuckets<>(PER_SECOND, BURST, Subscriptions.MAX);

  /// A token of these buckets is one second, so a push costs as many as its interval has.
  private final Map<Source, TokenBucket> sources = new BoundedMap<>(MAX_SOURCES);

  /// The latest sources that have had no token, for each user.
  private final Map<Address, Map<Source, Boolean>> deferred = new BoundedMap<>(Subscriptions.MAX);

  /// The users whose push waits only for their own bucket.
  private final Set<Address> due = new HashSet<>();

  /// Whether a push may be sent now. Otherwise [#release] returns its user later.
  boolean tryAcquire(Address user, Notification notification, long nowMs) {
    Source source = Source.of(user, notification);
    if (!tryTake(source, nowMs)) {
      deferred
          .computeIfAbsent(user, _ -> new BoundedMap<>(RecentNotifications.MAX))
          .put(source, true);
      return false;
    }
    due.add(user);
    return trySettle(user, nowMs);
  }

  /// Returns the users whose deferred push may be sent now.
  List<Address> release(long nowMs) {
    deferred.forEach((user, waiting) -> {
      if (!due.contains(user)
          && waiting.keySet().stream().anyMatch(source -> tryTake(source, nowMs))) {
        due.add(user);
      }
    });
    return List.copyOf(due).stream().filter(user -> trySettle(user, nowMs)).toList();
  }

  boolean hasDeferred() {
    return !deferred.isEmpty() || !due.isEmpty();
  }

  private boolean tryTake(Source source, long nowMs) {
    Rate rate = source.rate();
    return sources
        .computeIfAbsent(source, _ -> new TokenBucket(1, rate.burst * rate.intervalSeconds, nowMs))
        .tryTake(rate.intervalSeconds, nowMs);
  }

  private boolean trySettle(Address user, long nowMs) {
    if (!users.tryTake(user, nowMs)) {
      return false;
    }
    due.remove(user);
    deferred.remove(user);
    return true;
  }
}
