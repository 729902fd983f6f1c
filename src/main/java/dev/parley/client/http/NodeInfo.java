package dev.parley.client.http;

import dev.parley.protocol.NodeId;
import java.util.List;
import java.util.Map;

/// The fields of `GET /node` that do not change while a node runs.
///
/// @param limits limits by their name in the API
/// @param isPrivate whether the node serves only the members of a network
public record NodeInfo(
    NodeId peerId,
    List<String> addresses,
    String protocol,
    String version,
    Map<String, Long> limits,
    boolean isPrivate) {

  public NodeInfo {
    addresses = List.copyOf(addresses);
    limits = Map.copyOf(limits);
  }
}
