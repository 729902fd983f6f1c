package dev.parley.node.store.db;

/// When writes are fsynced. A killed process loses nothing in any mode.
public enum Durability {
  /// Like [#INTERVAL], and fsync each piece of a file and each Demos letter before its response.
  ALWAYS,
  /// Fsync a record before the response if its client waits for the commit, and everything else at
  /// a fixed interval. Concurrent writes share one fsync.
  INTERVAL,
  /// Leave flushing to the operating system.
  NEVER
}
