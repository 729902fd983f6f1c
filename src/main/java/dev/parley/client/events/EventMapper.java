package dev.parley.client.events;

import dev.parley.client.LiveEvent;
import dev.parley.client.http.Retries;
import io.vertx.core.Future;
import java.util.List;

/** Turns the events of one stream into what a program gets. */
public interface EventMapper<T> {

  /**
   * It gets the next event only after it has completed. If its failure is temporary, it gets an
   * {@link LiveEvent.Interrupted} and later the same event again. Any other failure ends the
   * stream.
   */
  Future<List<T>> apply(LiveEvent event);

  /**
   * Is called once, before the first event.
   *
   * @param wake makes the stream apply a {@link LiveEvent.Checkpoint} soon, for what the mapper has
   *     to tell although no event has come. Any thread may call it.
   */
  default void attach(Runnable wake) {}

  /** Whether a failure of {@link #apply} is temporary. */
  default boolean isTemporary(Throwable failure) {
    return Retries.isTemporary(failure);
  }

  /** Whether to go on connecting although the nodes refuse the user. */
  default Future<Boolean> isRecoverable(Throwable refusal) {
    return Future.succeededFuture(false);
  }
}
