package dev.parley.compat.demos.server;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A reorder buffer that sends a client's replies in request order, although its messages are
/// stored concurrently. Replies to other requests wait for all earlier messages. Confined to one
/// event loop.
public final class OrderedReplies {

  private final Deque<Place> places = new ArrayDeque<>(0);
  private @Nullable Promise<Void> empty;

  /// The slot of one message's reply in the reorder buffer.
  public final class Place {

    private Runnable answer = () -> {};
    private boolean ready;

    private Place() {}

    /// Sets the reply, which is sent after all earlier ones.
    public void answer(Runnable work) {
      answer = work;
    }

    /// Marks the slot as done, and sends the replies that are next in order.
    public void leave() {
      ready = true;
      while (!places.isEmpty() && places.peek().ready) {
        places.poll().answer.run();
      }
      if (places.isEmpty() && empty != null) {
        Promise<Void> waited = empty;
        empty = null;
        waited.complete();
      }
    }
  }

  /// Reserves the slot for the next reply.
  public Place take() {
    Place place = new Place();
    places.add(place);
    return place;
  }

  public int size() {
    return places.size();
  }

  /// Runs a task after all earlier replies, and before later ones.
  public <T> Future<T> behind(Supplier<Future<T>> work) {
    return whenEmpty().compose(_ -> work.get());
  }

  private Future<Void> whenEmpty() {
    if (places.isEmpty()) {
      return Future.succeededFuture();
    }
    if (empty == null) {
      empty = Promise.promise();
    }
    return empty.future();
  }
}
