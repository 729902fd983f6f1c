package dev.parley.client.groups;

import dev.parley.client.ManyJoinsException;
import dev.parley.protocol.clock.Hlc;

/// The daily limit on the joins and links that a client's ops confirm without asking the user.
/// Thread-safe.
public final class JoinBudget {

  static final int MAX_JOINS_PER_DAY = 200;

  private long startMs;
  private int spent;

  /// Charges joins to the budget, and throws if that would exceed the daily limit.
  public synchronized void spend(int count, long nowMs) {
    if (nowMs - startMs >= Hlc.DAY_MS) {
      startMs = nowMs;
      spent = 0;
    }
    if (spent + count > MAX_JOINS_PER_DAY) {
      throw new ManyJoinsException(MAX_JOINS_PER_DAY);
    }
    spent += count;
  }
}
