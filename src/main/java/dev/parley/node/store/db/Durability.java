package dev.parley.node.store.db;

/** When the write-ahead log is synced to disk. A killed process loses nothing in any mode. */
public enum Durability {
  /** Before each durable write is answered; concurrent writes share a sync. */
  ALWAYS,
  /** At a fixed interval: a power failure loses at most the writes since the last sync. */
  INTERVAL,
  /** Whenever the operating system does it. */
  NEVER
}
