package dev.parley.libp2p;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PublicKey;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An authenticated, multiplexed connection to a peer. Confined to the host's event loop.
public interface Connection {

  /// Returns the authenticated id of the remote peer.
  PeerId remotePeer();

  PublicKey remoteKey();

  /// Returns the hash of the Noise handshake, for channel binding. Both ends have the same, and no
  /// other connection has it.
  byte[] handshakeHash();

  Multiaddr localAddress();

  Multiaddr remoteAddress();

  /// Whether the connection is outbound.
  boolean isInitiator();

  /// Returns when the connection was opened, by [Loop#now()].
  long openedAt();

  /// The round trip in milliseconds as last measured, -1 before the first measurement.
  long roundTripMillis();

  /// Opens a stream with the first of these protocols that the peer supports. A single protocol is
  /// negotiated optimistically: the stream is usable immediately, and is reset if the peer rejects
  /// it.
  Future<Stream> open(List<String> protocols);

  List<Stream> streams();

  /// Returns the peer's identify information, once it has arrived.
  @Nullable PeerInfo info();

  boolean isClosed();

  /// Closes the connection gracefully. The reason is only logged.
  Future<Void> close(String reason);
}
