package dev.parley.libp2p.gossipsub;

import io.netty.buffer.ByteBuf;

/// The two streams between this router and a peer.
interface PeerLink {

  /// Whether the stream is full; [GossipRouter#drained] is called when it has room again.
  boolean isFull();

  /// Sends RPCs with their length prefixes.
  void write(ByteBuf frames);

  void pause(boolean paused);

  /// Resets the peer's streams after a malformed RPC.
  void refuse();
}
