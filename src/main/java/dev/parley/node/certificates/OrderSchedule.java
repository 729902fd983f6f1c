package dev.parley.node.certificates;

import dev.parley.base.Backoff;
import dev.parley.node.bus.Warning;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The retry schedule and rate limits of ACME orders. It is persisted before each order, so that it
/// also holds in a crash loop.
///
/// Failures back off exponentially. A restart skips the backoff, since the operator may have fixed
/// the cause, but neither the authority's Retry-After nor the rate limits.
final class OrderSchedule {

  private static final Backoff WAIT =
      new Backoff(Duration.ofMinutes(2).toMillis(), Duration.ofHours(4).toMillis());
  private static final Duration LONGEST_RETRY_AFTER = Duration.ofDays(7);
  private static final Duration BETWEEN_ATTEMPTS = Duration.ofSeconds(10);

  /// The hourly budget of orders: Let's Encrypt allows five failed validations, and one more every
  /// 12 minutes.
  private static final Budget HOURLY = new Budget(5, Duration.ofMinutes(15));

  /// The daily budget of orders: Let's Encrypt suspends an account that keeps failing for weeks.
  private static final Budget DAILY = new Budget(24, Duration.ofHours(2));

  /// A token bucket whose whole state is the time at which it is full again.
  private record Budget(int size, Duration refill) {

    Instant spend(Instant fullAt, Instant now) {
      return latest(fullAt, now).plus(refill);
    }

    Instant allows(Instant fullAt, int orders) {
      return fullAt.minus(refill.multipliedBy(size - orders));
    }
  }

  private Instant lastAttempt = Instant.EPOCH;
  private Instant lastSuccess = Instant.EPOCH;
  private Instant notBefore = Instant.EPOCH;
  private Instant hourlyFullAt = Instant.EPOCH;
  private Instant dailyFullAt = Instant.EPOCH;
  private Instant retryAt = Instant.EPOCH;
  private int failures;
  private @Nullable Warning failure;

  /// The earliest time for an attempt that may take this many orders.
  Instant next(int orders) {
    return latest(
        retryAt, notBefore, HOURLY.allows(hourlyFullAt, orders), DAILY.allows(dailyFullAt, orders));
  }

  @Nullable Warning failure() {
    return failure;
  }

  /// Whether the clock was set back since the last attempt, so that all times here are wrong.
  boolean isFromTheFuture(Instant now) {
    return lastAttempt.isAfter(now.plus(Duration.ofHours(1)));
  }

  void attempting(Instant now) {
    lastAttempt = now;
    notBefore = now.plus(BETWEEN_ATTEMPTS);
  }

  void ordering(Instant now) {
    hourlyFullAt = HOURLY.spend(hourlyFullAt, now);
    dailyFullAt = DAILY.spend(dailyFullAt, now);
  }

  void failed(Instant now, Warning why, Duration retryAfter) {
    failure = why;
    retryAt = now.plusMillis(WAIT.delay(failures++));
    notBefore =
        latest(notBefore, now.plus(Collections.min(List.of(retryAfter, LONGEST_RETRY_AFTER))));
  }

  void succeeded(Instant now) {
    lastSuccess = now;
    notBefore = Instant.EPOCH;
    failures = 0;
    failure = null;
    retryAt = Instant.EPOCH;
  }

  Instant lastSuccess() {
    return lastSuccess;
  }

  JsonObject toJson() {
    JsonObject json =
        new JsonObject()
            .put("last_attempt", lastAttempt)
            .put("last_success", lastSuccess)
            .put("not_before", notBefore)
            .put("hourly_budget_full_at", hourlyFullAt)
            .put("daily_budget_full_at", dailyFullAt)
            .put("failures", failures);
    return failure == null
        ? json
        : json.put("code", failure.code().name()).put("detail", failure.detail());
  }

  /// Throws an unchecked exception if the JSON is not that of [#toJson].
  static OrderSchedule of(JsonObject json) {
    OrderSchedule schedule = new OrderSchedule();
    schedule.lastAttempt = Instant.parse(json.getString("last_attempt"));
    schedule.lastSuccess = Instant.parse(json.getString("last_success"));
    schedule.notBefore = Instant.parse(json.getString("not_before"));
    schedule.hourlyFullAt = Instant.parse(json.getString("hourly_budget_full_at"));
    schedule.dailyFullAt = Instant.parse(json.getString("daily_budget_full_at"));
    schedule.failures = json.getInteger("failures");
    if (json.containsKey("code")) {
      schedule.failure =
          new Warning(Warning.Code.valueOf(json.getString("code")), json.getString("detail"));
    }
    return schedule;
  }

  private static Instant latest(Instant... times) {
    return Collections.max(List.of(times));
  }
}
