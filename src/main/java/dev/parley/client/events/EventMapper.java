package dev.parley.client.events;

import dev.parley.client.LiveEvent;
import dev.parley.client.http.Retries;
import io.vertx.core.Future;
import java.util.List;

/// Asynchronously transforms the events of one stream into the items that the application receives.
public interface EventMapper<T> {

  /// Maps one event. Calls never overlap. After a temporary failure, the mapper receives an
  /// [LiveEvent.Interrupted] and later the same event again. Any other failure ends the stream.
  Future<List<T>> apply(LiveEvent event);

  /// Called once, before the first event.
  ///
  /// @param wake injects a [LiveEvent.Checkpoint], so that the mapper can emit items while no event
  ///   arrives. Any thread may call it.
  default void attach(Runnable wake) {}

  /// Whether a failure of [#apply] is temporary.
  default boolean isTemporary(Throwable failure) {
    return Retries.isTemporary(failure);
  }

  /// Whether to keep reconnecting although the nodes refuse the user.
  default Future<Boolean> isRecoverable(Throwable refusal) {
    return Future.succeededFuture(false);
  }
}
