package dev.parley.node.sync;

import io.vertx.core.Future;

/** The asking side of a session in one domain. */
sealed interface DomainSync permits RangeSync, TreeSync {

  /** Compares the domain with the peer and exchanges the records that differ. */
  Future<SyncReport> run();

  /** The result so far, also after a failure. */
  SyncReport report();
}
