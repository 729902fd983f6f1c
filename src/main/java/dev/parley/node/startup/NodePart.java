package dev.parley.node.startup;

import io.vertx.core.Future;

/// Something that starts and stops with a node. A part sets its fields while it starts and never
/// afterwards, so later parts and any thread that has seen the node start may read them.
interface NodePart {

  /// Starts the part, and registers each resource with `closers` as soon as it is open.
  Future<?> start(Closers closers);
}
