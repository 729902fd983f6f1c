package dev.parley.client;

import java.time.Duration;

/** Counts the joins and links that a client confirms without asking its user. Thread-safe. */
final class JoinBudget {

  static final int MAX_JOINS_A_DAY = 200;

  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  private long startMs;
  private int spent;

  /** Throws if so many do not fit into the current day. */
  synchronized void spend(int count, long nowMs) {
    if (nowMs - startMs >= DAY_MS) {
      startMs = nowMs;
      spent = 0;
    }
    if (spent + count > MAX_JOINS_A_DAY) {
      throw new ManyJoinsException(MAX_JOINS_A_DAY);
    }
    spent += count;
  }
}
