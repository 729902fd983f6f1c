package dev.parley.node.http.api;

import dev.parley.node.http.server.Cors;
import dev.parley.protocol.NodeId;

/// A failover node for the clients of an open network.
///
/// @param url the node's URL
/// @param id the peer id for which clients sign requests there
public record OtherNode(String url, NodeId id) {

  public OtherNode {
    if (Cors.originOf(url) == null) {
      throw new IllegalArgumentException("url must begin with https:// or http://, and a host");
    }
  }

  /// Reads `URL#PEER_ID`.
  public static OtherNode parse(String text) {
    int hash = text.lastIndexOf('#');
    if (hash < 0) {
      throw new IllegalArgumentException("the peer id is missing");
    }
    return new OtherNode(text.substring(0, hash), NodeId.parse(text.substring(hash + 1)));
  }
}
