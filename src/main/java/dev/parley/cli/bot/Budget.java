package dev.parley.cli.bot;

import java.util.HashMap;
import java.util.Map;

/// A resource limit shared by all callers. Each webhook may use a quarter of it, so that none can
/// starve the others. Confined to the event loop.
final class Budget {

  /// The key of callers with the API token. Other callers are keyed by their webhook secret.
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
