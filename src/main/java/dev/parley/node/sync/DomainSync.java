package dev.parley.node.sync;

import io.vertx.core.Future;

/** The initiator's side of a sync session for one domain. */
sealed interface DomainSync permits RangeSync, TreeSync {

  /** Compares the domain with the peer and exchanges the records that differ. */
  Future<SyncReport> run();

  /** The result so far, also after a failure. */
  SyncReport report();
}
