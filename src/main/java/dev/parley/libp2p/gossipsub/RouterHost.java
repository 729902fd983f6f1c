package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.gossipsub.Rpc.PeerHint;
import dev.parley.libp2p.keys.PeerId;

/// The functions of the host that a router needs, apart from streams.
interface RouterHost {

  /// Disconnects and bans a peer.
  void ban(PeerId peer, long durationMillis, String reason);

  /// Connects to a direct peer.
  void connect(PeerId peer);

  /// Replaces the connection to a peer whose gossip has stopped; false if only the peer can dial.
  boolean reconnect(PeerId peer);

  /// Connects to a peer from peer exchange, if its address is known.
  void discovered(PeerHint hint);
}
