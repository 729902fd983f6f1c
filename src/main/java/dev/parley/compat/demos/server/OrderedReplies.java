package dev.parley.compat.demos.server;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the replies to one client in the order of its messages, although these are stored in
 * parallel. Replies to other requests wait for all earlier messages. For one event loop.
 */
public final class OrderedReplies {

  private final Deque<Place> places = new ArrayDeque<>(0);
  private @Nullable Promise<Void> empty;

  /** The place of one message in the order. */
  public final class Place {

    private Runnable answer = () -> {};
    private boolean ready;

    private Place() {}

    /** Sets the reply, which is sent when all earlier ones were. */
    public void answer(Runnable work) {
      answer = work;
    }

    /** Releases the place without a reply. */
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

  /** Takes the next place. */
  public Place take() {
    Place place = new Place();
    places.add(place);
    return place;
  }

  /** The number of pending replies. */
  public int size() {
    return places.size();
  }

  /** Runs a task after all earlier replies, and before later ones. */
  public <T> Future<T> behind(Supplier<Future<T>> work) {
    return whenEmpty().compose(done -> work.get());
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
