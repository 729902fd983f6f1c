package dev.parley.node.files;

import dev.parley.protocol.records.FileRef;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The readers that wait for a piece or a list. Confined to one Vert.x context.
final class Waiters {

  /// The maximum number of waiting readers. Further ones fail fast with a missing piece.
  private static final int MAX_WAITING = 1_024;

  private record Place(FileRef ref, int index) {}

  private final Vertx vertx;
  private final long waitMs;
  private final Map<Place, List<Promise<Boolean>>> waiting = new HashMap<>();
  private int count;

  Waiters(Vertx vertx, long waitMs) {
    this.vertx = vertx;
    this.waitMs = waitMs;
  }

  /// Registers a waiter, which completes with true when the piece is stored, and with false on
  /// timeout.
  Promise<Boolean> add(FileRef ref, int index) {
    Promise<Boolean> arrived = Promise.promise();
    if (count >= MAX_WAITING) {
      arrived.complete(false);
      return arrived;
    }
    Place place = new Place(ref, index);
    waiting.computeIfAbsent(place, _ -> new ArrayList<>()).add(arrived);
    count++;
    long timer = vertx.setTimer(waitMs, _ -> arrived.tryComplete(false));
    Future<Boolean> done = arrived.future();
    done.onComplete(_ -> {
      vertx.cancelTimer(timer);
      count--;
      List<Promise<Boolean>> others = waiting.get(place);
      if (others.remove(arrived) && others.isEmpty()) {
        waiting.remove(place);
      }
    });
    return arrived;
  }

  void arrived(FileRef ref, int index) {
    List.copyOf(waiting.getOrDefault(new Place(ref, index), List.of()))
        .forEach(reader -> reader.tryComplete(true));
  }
}
