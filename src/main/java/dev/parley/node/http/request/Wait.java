package dev.parley.node.http.request;

/// The write concern, from the query parameter `wait`.
public enum Wait {
  /// Acknowledge the write when its record is applied.
  ACCEPTED,
  /// Acknowledge the write when its record meets this node's durability setting.
  COMMITTED,
  /// Acknowledge the write when a second node has committed it too, or after a timeout.
  REPLICATED
}
