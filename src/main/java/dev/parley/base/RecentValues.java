package dev.parley.base;

import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The last few distinct values that were added, each for a limited time. Thread-safe.
public final class RecentValues<T> {

  private final int max;
  private final long lifetimeMs;
  private final InstantSource clock;

  /// When each value was added; the oldest first.
  private final Map<T, Long> added = new LinkedHashMap<>();

  public RecentValues(int max, long lifetimeMs, InstantSource clock) {
    this.max = max;
    this.lifetimeMs = lifetimeMs;
    this.clock = clock;
  }

  public synchronized void add(T value) {
    added.remove(value);
    added.put(value, clock.millis());
    if (added.size() > max) {
      added.remove(added.keySet().iterator().next());
    }
  }

  /// Returns the unexpired values, oldest first.
  public synchronized List<T> list() {
    added.values().removeIf(ms -> Math.abs(clock.millis() - ms) > lifetimeMs);
    return List.copyOf(added.keySet());
  }
}
