package dev.parley.libp2p;

import dev.parley.libp2p.keys.PeerId;

/// A listener for peer connections and disconnections, called on the host's event loop.
public interface PeerListener {

  /// The first connection to a peer was opened.
  default void connected(Connection connection) {}

  /// A peer reported its protocols and addresses, or changed them.
  default void identified(Connection connection, PeerInfo info) {}

  /// Called when the connection rules or a ban reject an authenticated inbound peer.
  default void refused(PeerId peer) {}

  /// The last connection to a peer was closed.
  default void disconnected(PeerId peer) {}
}
