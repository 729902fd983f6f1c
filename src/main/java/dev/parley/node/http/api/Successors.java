package dev.parley.node.http.api;

import dev.parley.protocol.records.MemberOp;
import io.vertx.core.Future;

/** Handles a lock-out at a private node: a roster leave that names a successor key. */
public interface Successors {
  /** For a node that is not private. */
  Successors NONE = leave -> Future.succeededFuture();

  /** Lets the successor of a stored leave in. Fails with a refusal of the store if it must not. */
  Future<Void> admit(MemberOp leave);
}
