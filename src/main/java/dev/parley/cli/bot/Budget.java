package dev.parley.cli.bot;

import java.util.HashMap;
import java.util.Map;

/**
 * Something of which all callers together may use only so much. One webhook gets a quarter, so that
 * it cannot silence the others. It belongs to the event loop.
 */
final class Budget {

  /** The caller who has the token. Other callers are named by the secret of their webhook. */
  static final String TOKEN = "";

  private final int total;
  private final Map<String, Integer> usedBy = new HashMap<>();
  private int used;

  Budget(int total) {
    this.total = total;
  }

  boolean tryTake(String caller, int amount) {
    int share = caller.equals(TOKEN) ? total : total / 4;
    if (used + amount > total || usedBy.getOrDefault(caller, 0) + amount > share) {
      return false;
    }
    add(caller, amount);
    return true;
  }

  void release(String caller, int amount) {
    add(caller, -amount);
  }

  private void add(String caller, int amount) {
    used += amount;
    usedBy.merge(caller, amount, Integer::sum);
    usedBy.remove(caller, 0);
  }
}
