package dev.parley.node.monitoring;

import dev.parley.node.bus.Addresses;
import dev.parley.protocol.NodeId;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The node information that clients can query.
///
/// @param id the peer id for which requests are signed
/// @param version the software version
/// @param releasedMs when that version was released, in Unix milliseconds
/// @param listening the ports of the process's other servers by name, for `/health/ready`
/// @param url the node's public URL
public record NodeDescription(
    NodeId id, String version, long releasedMs, Map<String, Integer> listening, @Nullable URI url) {

  /// The event bus addresses of the writer, the reader and the network.
  public Addresses addresses() {
    return Addresses.of(id);
  }
}
