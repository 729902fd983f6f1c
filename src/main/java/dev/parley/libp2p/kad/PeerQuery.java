package dev.parley.libp2p.kad;

import dev.parley.libp2p.address.Multiaddr;
import io.vertx.core.Future;
import java.util.List;

/// Sends a FIND_NODE query. An interface, so that lookups can be tested without a network.
interface PeerQuery {

  /// Asks a peer for the peers closest to a name.
  ///
  /// @param peer the peer to ask, with its reported addresses
  Future<Answer> ask(PeerAddresses peer, byte[] name);

  /// The response of a peer.
  ///
  /// @param from the address of its connection
  /// @param dialled whether this node dialled that address
  /// @param closer at most k peers with usable addresses, without duplicates and without this node
  record Answer(Multiaddr from, boolean dialled, List<PeerAddresses> closer) {}
}
