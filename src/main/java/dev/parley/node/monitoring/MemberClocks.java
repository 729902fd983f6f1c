package dev.parley.node.monitoring;

import dev.parley.base.BoundedMap;
import dev.parley.protocol.Address;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// The latest clock skew of each recently seen member. Thread-safe.
public final class MemberClocks {

  private static final int MAX_MEMBERS = 100;
  private static final long MAX_AGE_MS = TimeUnit.DAYS.toMillis(1);

  /// A larger difference between the wall clock's and the monotonic clock's progress is a step.
  private static final long STEP_MS = 5_000;

  private record Report(long skewMs, long wallMs, long nanos) {}

  private final Map<Address, Report> reports = new BoundedMap<>(MAX_MEMBERS);
  private final InstantSource clock;
  private final LongSupplier nanoTime;

  public MemberClocks(InstantSource clock, LongSupplier nanoTime) {
    this.clock = clock;
    this.nanoTime = nanoTime;
  }

  /// @param skewMs how far this node's clock is ahead of the member's
  public synchronized void report(Address member, long skewMs) {
    reports.put(member, new Report(skewMs, clock.millis(), nanoTime.getAsLong()));
  }

  /// Returns how far this node's clock is ahead of each member's, in milliseconds.
  public synchronized List<Long> skews() {
    reports.values().removeIf(this::isObsolete);
    return reports.values().stream().map(Report::skewMs).toList();
  }

  /// Setting this node's clock voids all reports, since members may not reconnect for hours.
  private boolean isObsolete(Report report) {
    long ageMs = TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - report.nanos());
    return ageMs > MAX_AGE_MS || Math.abs(clock.millis() - report.wallMs() - ageMs) > STEP_MS;
  }
}
