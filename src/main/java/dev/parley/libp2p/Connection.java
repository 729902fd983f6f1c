package dev.parley.libp2p;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PublicKey;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a peer with a proven identity; it carries many streams. Only for the loop's
 * thread.
 */
public interface Connection {

  /** The proven identity of the other side. */
  PeerId remotePeer();

  PublicKey remoteKey();

  Multiaddr localAddress();

  Multiaddr remoteAddress();

  /** Whether this host dialled. */
  boolean isInitiator();

  /** When it was opened, in the loop's {@link Loop#now()}. */
  long openedAt();

  /** The round trip in milliseconds as last measured, -1 before the first measurement. */
  long roundTripMillis();

  /**
   * Opens a stream in the first of the protocols that the other side speaks. With a single protocol
   * the stream is usable at once, without waiting for the answer; a refusal resets it.
   */
  Future<Stream> open(List<String> protocols);

  /** The streams that are open now. */
  List<Stream> streams();

  /** What the peer said of itself; null until it has. */
  @Nullable PeerInfo info();

  boolean isClosed();

  /** Says goodbye and closes; the reason is for logs. */
  Future<Void> close(String reason);
}
