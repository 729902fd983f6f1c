package dev.parley.protocol.signal;

import dev.parley.base.BoundedMap;
import dev.parley.protocol.Address;
import java.util.Map;

/// Throttles typing signals per author: a signal must be signed at least [Signal#INTERVAL_MS] after
/// the previous one. That also prevents replays. Not thread-safe.
public final class SignalGate {

  /// The number of authors that the throttle tracks. An evicted author can send one signal early.
  private static final int MAX_AUTHORS = 20_000;

  private final Map<Address, Long> lastTs = new BoundedMap<>(MAX_AUTHORS);

  /// Whether the signal would pass. It changes nothing, so the signal may be unverified.
  public boolean isOpenFor(Signal signal) {
    Long last = lastTs.get(signal.author());
    return last == null || signal.signed().originTs() - last >= Signal.INTERVAL_MS;
  }

  /// Lets a fresh and verified signal pass, unless it is too early.
  public boolean tryPass(Signal signal) {
    if (!isOpenFor(signal)) {
      return false;
    }
    lastTs.put(signal.author(), signal.signed().originTs());
    return true;
  }
}
