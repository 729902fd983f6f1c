package dev.parley.compat.demos.server;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Preserves the message order per recipient across two routes: directly to the socket, or through
/// the offline queue. Queue reads wait until all earlier messages are routed, and direct sends wait
/// while one moves to the queue. Confined to one event loop.
public final class DeliveryOrder {

  private final Map<String, Integer> undecided = new HashMap<>();
  private final Map<String, Integer> moving = new HashMap<>();
  private final Map<String, List<Runnable>> readers = new HashMap<>();
  private final Map<String, Future<Void>> removals = new HashMap<>();

  /// Marks a message as not yet routed until the future completes.
  public <T> Future<T> decide(String to, Future<T> way) {
    add(undecided, to);
    return way.onComplete(_ -> decided(to));
  }

  /// Marks a message as moving to the queue until the future completes.
  public <T> Future<T> move(String to, Future<T> move) {
    add(moving, to);
    return decide(to, move.onComplete(_ -> remove(moving, to)));
  }

  /// Whether direct sends to a recipient must wait.
  public boolean isMoving(String to) {
    return moving.containsKey(to);
  }

  /// Reads a recipient's queue after all earlier messages have been routed.
  public <T> Future<T> read(String to, Supplier<Future<T>> reading) {
    if (!undecided.containsKey(to)) {
      return reading.get();
    }
    Promise<T> read = Promise.promise();
    readers.computeIfAbsent(to, _ -> new ArrayList<>(1)).add(() -> reading.get().onComplete(read));
    return read.future();
  }

  /// Marks received messages as not yet removed from the queue until the future completes.
  Future<Void> remove(String to, Future<Void> removal) {
    if (removal.isComplete()) {
      return removal;
    }
    removals.put(to, removal);
    return removal.onComplete(_ -> removals.remove(to, removal));
  }

  /// Completes when all messages that a recipient has received are removed from its queue.
  Future<Void> removal(String to) {
    return removals.getOrDefault(to, Future.succeededFuture());
  }

  private void decided(String to) {
    remove(undecided, to);
    if (!undecided.containsKey(to)) {
      List<Runnable> waiting = readers.remove(to);
      if (waiting != null) {
        waiting.forEach(Runnable::run);
      }
    }
  }

  private static void add(Map<String, Integer> counts, String to) {
    counts.merge(to, 1, Integer::sum);
  }

  private static void remove(Map<String, Integer> counts, String to) {
    counts.computeIfPresent(to, (_, count) -> count == 1 ? null : count - 1);
  }
}
