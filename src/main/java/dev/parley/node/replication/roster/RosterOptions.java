package dev.parley.node.replication.roster;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Options of [PrivatePeers].
///
/// @param network the network id
/// @param introducers the nodes that a new node dials and trusts until the roster has arrived; each
///   address ends with `/p2p/…`, and the first is the one by which the node has joined
/// @param name the node's name in the list of nodes
/// @param url where clients reach the node; its result may be null
/// @param announced whether the operator has set the addresses of the host
/// @param shareLocalAddresses whether a public node publishes and dials addresses of local networks
public record RosterOptions(
    Hash network,
    List<Multiaddr> introducers,
    String name,
    Future<@Nullable URI> url,
    boolean announced,
    boolean shareLocalAddresses) {

  public RosterOptions {
    introducers = List.copyOf(introducers);
  }
}
