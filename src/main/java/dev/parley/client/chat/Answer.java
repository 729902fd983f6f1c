package dev.parley.client.chat;

import dev.parley.base.Stable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A page from the device's store, after an attempt to bring that up to date.
 *
 * @param failure why the node did not answer, or why its answer could not be stored; null if all
 *     went well
 */
@Stable
@NullMarked
public record Answer<T>(T page, @Nullable Throwable failure) {

  /** Whether the page has only what this device had before. */
  public boolean isLocal() {
    return failure != null;
  }
}
