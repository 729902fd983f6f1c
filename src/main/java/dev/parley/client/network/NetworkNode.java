package dev.parley.client.network;

import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A node of a private network, as the node that was asked reports it.
///
/// @param address the address by which it is in the roster
/// @param peerId null until the node has published its identity
/// @param name empty if it has none
/// @param url where clients reach it
/// @param addresses the multiaddresses at which other nodes reach it
/// @param isThis whether it is the node that was asked
/// @param lastSeen in Unix milliseconds, 0 if never
public record NetworkNode(
    @Nullable Address address,
    @Nullable NodeId peerId,
    String name,
    @Nullable URI url,
    List<String> addresses,
    boolean isThis,
    boolean connected,
    long lastSeen) {

  public NetworkNode {
    addresses = List.copyOf(addresses);
  }
}
