package dev.parley.node.store.write;

import dev.parley.base.TokenBuckets;
import java.util.ArrayList;
import java.util.List;

/// The tokens that one record has taken from daily allowances. Confined to the writer's thread.
final class Charge {

  private final long nowMs;
  private final List<Runnable> refunds = new ArrayList<>();

  Charge(long nowMs) {
    this.nowMs = nowMs;
  }

  /// Takes tokens from a payer's allowance if it has enough.
  <K> boolean tryTake(TokenBuckets<K> allowance, K payer, int tokens) {
    if (!allowance.tryTake(payer, tokens, nowMs)) {
      return false;
    }
    refunds.add(() -> allowance.takeInAdvance(payer, -tokens, nowMs));
    return true;
  }

  /// Returns all tokens to their allowances.
  void refund() {
    refunds.forEach(Runnable::run);
  }
}
