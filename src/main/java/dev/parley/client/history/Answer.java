package dev.parley.client.history;

import dev.parley.base.Stable;

/**
 * A page that was read through a node, or from the local history.
 *
 * @param isLocal whether no node answered, so that the page has only what this device had read
 * @param failure why the node did not answer or why the page could not be stored; null if all went
 *     well
 */
@Stable
public record Answer<T>(T page, boolean isLocal, Throwable failure) {

  /** A copy with another page. */
  public <U> Answer<U> with(U other) {
    return new Answer<>(other, isLocal, failure);
  }
}
