package dev.parley.protocol.clock;

import dev.parley.protocol.Limits;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/// The node's hybrid logical clock. Each timestamp is later than the last one, unless the wall
/// clock was set back further than other nodes tolerate. Thread-safe.
public final class HybridClock {

  private final InstantSource time;
  private final AtomicLong last = new AtomicLong();

  public HybridClock(InstantSource time) {
    this.time = time;
  }

  /// The wall time in milliseconds.
  public long nowMs() {
    return time.millis();
  }

  /// The newest timestamp issued or observed.
  public long last() {
    return last.get();
  }

  /// The milliseconds of the next timestamp, if it were issued now.
  public long nextMs() {
    return Hlc.physicalMs(next(last.get(), time.millis()));
  }

  /// Issues a timestamp for a new record.
  public long tick() {
    long nowMs = time.millis();
    return last.updateAndGet(previous -> next(previous, nowMs));
  }

  /// The timestamp after `previous`, unless that one is too far in the future.
  private static long next(long previous, long nowMs) {
    long now = Hlc.of(nowMs, 0);
    // When the counter is full, it carries into the milliseconds, as the protocol requires.
    return isAhead(previous + 1, nowMs) ? now : Math.max(previous + 1, now);
  }

  /// Moves the clock to a known timestamp. Ignores it and returns false if it [#isAhead].
  public boolean observe(long hlc) {
    if (isAhead(hlc, time.millis())) {
      return false;
    }
    last.accumulateAndGet(hlc, Math::max);
    return true;
  }

  /// Whether a timestamp is further in the future than nodes tolerate.
  public boolean isAhead(long hlc) {
    return isAhead(hlc, time.millis());
  }

  private static boolean isAhead(long hlc, long nowMs) {
    return Hlc.physicalMs(hlc) > nowMs + Limits.MAX_DRIFT_MS;
  }
}
