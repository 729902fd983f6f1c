package dev.parley.libp2p.transport;

import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PublicKey;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A security protocol, whose handshake mutually authenticates the peers and encrypts the
/// connection. Confined to the host's event loop.
public interface Security {

  /// Returns the protocol id, such as `/noise`.
  String protocol();

  /// Runs the security handshake; a failure closes the connection.
  ///
  /// @param expected the expected peer; null to accept any
  Future<Secured> secure(Duplex link, boolean initiator, @Nullable PeerId expected);

  /// An encrypted connection to an authenticated peer.
  ///
  /// @param channel encrypts writes and decrypts reads
  /// @param remoteKey the peer's authenticated key
  /// @param handshakeHash identifies this handshake, at both ends
  /// @param remoteMuxers the muxers that the peer offered in its handshake; if empty, one is
  ///   negotiated afterwards
  record Secured(
      Duplex channel, PublicKey remoteKey, byte[] handshakeHash, List<String> remoteMuxers) {

    public Secured {
      remoteMuxers = List.copyOf(remoteMuxers);
    }
  }
}
