package dev.parley.node.store.db;

/** When the write-ahead log is synced to disk. A killed process loses nothing in any mode. */
public enum Durability {
  /** Fsync before acknowledging each durable write; concurrent writes share one fsync. */
  ALWAYS,
  /** Fsync at a fixed interval. A power failure loses at most the writes since the last one. */
  INTERVAL,
  /** Leave flushing to the operating system. */
  NEVER
}
