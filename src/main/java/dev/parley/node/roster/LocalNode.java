package dev.parley.node.roster;

import dev.parley.node.bus.Addresses;
import dev.parley.protocol.NodeId;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.InstantSource;

/// The node that the classes of this package work for.
///
/// @param data its data directory
public record LocalNode(Vertx vertx, NodeId id, Path data, InstantSource clock) {

  public Addresses addresses() {
    return Addresses.of(id);
  }
}
