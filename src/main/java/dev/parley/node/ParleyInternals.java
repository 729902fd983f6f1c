package dev.parley.node;

import dev.parley.node.startup.NodeParts;

/// Gives Parley's own packages the parts of a node, which the stable API must not name.
public final class ParleyInternals {

  private ParleyInternals() {}

  public static NodeParts partsOf(Parley node) {
    return node.parts();
  }
}
