package dev.parley.client.groups;

import dev.parley.client.ManyJoinsException;
import dev.parley.protocol.clock.Hlc;

/** Counts the joins and links that a client confirms without asking its user. Thread-safe. */
public final class JoinBudget {

  static final int MAX_JOINS_PER_DAY = 200;

  private long startMs;
  private int spent;

  /** Throws if so many do not fit into the current day. */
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
