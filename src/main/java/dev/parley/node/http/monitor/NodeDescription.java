package dev.parley.node.http.monitor;

import dev.parley.node.bus.Addresses;
import dev.parley.protocol.NodeId;
import java.util.Map;

/**
 * What a node tells its clients about itself.
 *
 * @param id the peer id for which requests are signed
 * @param version the version of the software
 * @param listening ports of other servers in the process by name, for {@code /health/ready}
 */
public record NodeDescription(NodeId id, String version, Map<String, Integer> listening) {

  /** The event bus addresses of the writer, the reader and the network. */
  public Addresses addresses() {
    return Addresses.of(id);
  }
}
