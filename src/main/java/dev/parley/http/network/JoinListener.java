package dev.parley.http.network;

import dev.parley.protocol.Address;
import io.vertx.core.Future;

/** Is told who has joined the network at this node. */
@FunctionalInterface
public interface JoinListener {

  JoinListener NONE = (link, newcomer) -> Future.succeededFuture();

  /**
   * Is called on any event loop when a person is in the roster by this link, and again if the
   * client repeats its request. The client gets its answer when the future is complete.
   *
   * @param link the address of the link's key
   */
  Future<Void> joined(Address link, Address newcomer);
}
