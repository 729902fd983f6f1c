package dev.parley.node.http.roster;

import io.vertx.core.Future;

/// A listener for users who join the network at this node.
@FunctionalInterface
public interface JoinListener {

  /// Called on any event loop after a user has joined the roster by an invite link, and again on a
  /// retry. The HTTP response waits for the returned future.
  Future<Void> joined();
}
