package dev.parley.node.http.server;

import java.util.function.Consumer;

/** Decides who may use the node. Every signed request passes it before its endpoint is called. */
@FunctionalInterface
public interface AccessControl {

  /** Admits every user. */
  AccessControl OPEN = (call, endpoint) -> endpoint.accept(call);

  /**
   * Passes a call to its endpoint, now or later, or rejects it. The signature is not verified yet.
   */
  void enter(HttpCall call, Consumer<HttpCall> endpoint);
}
