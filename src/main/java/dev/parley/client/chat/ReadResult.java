package dev.parley.client.chat;

import dev.parley.base.Preview;
import org.jspecify.annotations.Nullable;

/// A page from the local storage, read after an attempt to sync with the node.
@Preview
public interface ReadResult<T> {

  T page();

  /// Returns the error, if the sync failed.
  @Nullable Throwable failure();

  /// Returns whether the sync failed, so that the page may be stale.
  default boolean isLocal() {
    return failure() != null;
  }
}
