package dev.parley.node.http.membership;

import io.vertx.core.Future;

/** A listener for users who join the network at this node. */
@FunctionalInterface
public interface JoinListener {

  JoinListener NONE = () -> Future.succeededFuture();

  /**
   * Is called on any event loop when a person is in the roster by a link, and again if the client
   * repeats its request. The client gets its answer when the future is complete.
   */
  Future<Void> joined();
}
