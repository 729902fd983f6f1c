package dev.parley.node.http.api;

import dev.parley.protocol.records.MemberOp;
import io.vertx.core.Future;

/** Handles a lock-out at a private node: a roster leave that names a successor key. */
public interface Successors {
  /** The no-op implementation, for a node that is not private. */
  Successors NONE = leave -> Future.succeededFuture();

  /** Admits the successor key that a stored leave names. Fails if the store refuses. */
  Future<Void> admit(MemberOp leave);
}
