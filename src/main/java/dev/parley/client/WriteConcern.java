package dev.parley.client;

import dev.parley.base.Stable;
import org.jspecify.annotations.NullMarked;

/** How long a send waits. */
@Stable
@NullMarked
public enum WriteConcern {
  /** Until the node has stored the message. */
  ACCEPTED(""),
  /** Until the message is safe on the node's disk. */
  COMMITTED("?wait=committed"),
  /**
   * Until a second node has committed the message too, for a second at most. The send also succeeds
   * if none has: check {@link Receipt#isReplicated}.
   */
  REPLICATED("?wait=replicated");

  private final String query;

  WriteConcern(String query) {
    this.query = query;
  }

  /** The query string that requests this concern in the HTTP API; may be empty. */
  public String query() {
    return query;
  }
}
