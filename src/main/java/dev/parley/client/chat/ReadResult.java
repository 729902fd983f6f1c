package dev.parley.client.chat;

import dev.parley.base.Stable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A page from the device's store, after an attempt to bring that up to date. */
@Stable
@NullMarked
public interface ReadResult<T> {

  T page();

  /** Why the node did not answer, or why its answer could not be stored; null if all went well. */
  @Nullable Throwable failure();

  /** Whether the page has only what this device had before. */
  default boolean isLocal() {
    return failure() != null;
  }
}
