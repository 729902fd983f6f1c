package dev.parley.libp2p;

import dev.parley.libp2p.keys.PeerId;

/** Is notified on the host's loop when peers connect and disconnect. */
public interface PeerListener {

  /** The first connection to a peer was opened. */
  default void connected(Connection connection) {}

  /** A peer reported its protocols and addresses, or changed them. */
  default void identified(Connection connection, PeerInfo info) {}

  /** A peer dialled this host and proved its id, but the rules or a ban keep it out. */
  default void refused(PeerId peer) {}

  /** The last connection to a peer was closed. */
  default void disconnected(PeerId peer) {}
}
