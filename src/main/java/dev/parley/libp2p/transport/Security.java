package dev.parley.libp2p.transport;

import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PublicKey;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A security protocol: its handshake proves the identity of both sides and encrypts the link. Only
 * for the loop's thread.
 */
public interface Security {

  /** Its name in the negotiation, such as {@code /noise}. */
  String protocol();

  /**
   * Does the handshake; a failure closes the link.
   *
   * @param expected the expected peer; null to accept any
   */
  Future<Secured> secure(Duplex link, boolean initiator, @Nullable PeerId expected);

  /**
   * An encrypted link with a proven peer.
   *
   * @param channel encrypts writes and decrypts reads
   * @param remoteKey the proven key of the other side
   * @param remoteMuxers the muxers that the other side named in its handshake; empty if none, and
   *     then one is negotiated
   */
  record Secured(Duplex channel, PublicKey remoteKey, List<String> remoteMuxers) {

    public Secured {
      remoteMuxers = List.copyOf(remoteMuxers);
    }
  }
}
