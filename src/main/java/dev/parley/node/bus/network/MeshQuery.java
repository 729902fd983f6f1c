package dev.parley.node.bus.network;

import dev.parley.node.bus.Outcomes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import java.util.List;

/// Asks the mesh for records that this node does not have yet, to verify and store them. The reply
/// is the [Outcomes] of those that arrived, perhaps none.
public record MeshQuery(Domain domain, List<Hash> keys) {

  public MeshQuery {
    keys = List.copyOf(keys);
  }
}
