package dev.parley.client;

import dev.parley.base.Stable;

/// The durability that a write must reach before the node acknowledges it.
@Stable
public enum WriteConcern {
  /// The node has written the message to its write-ahead log.
  ACCEPTED(""),
  /// The node has flushed the message to disk (fsync).
  COMMITTED("?wait=committed"),
  /// A sibling has committed the message too. After a timeout of one second the send succeeds
  /// anyway, so check [Receipt#isReplicated].
  REPLICATED("?wait=replicated");

  private final String query;

  WriteConcern(String query) {
    this.query = query;
  }

  /// Returns the query string that requests this concern in the HTTP API; may be empty.
  public String query() {
    return query;
  }
}
