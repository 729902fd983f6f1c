package dev.parley.libp2p.transport;

import dev.parley.libp2p.address.Multiaddr;

/// A raw connection of the transport, before the handshake.
public interface RawConnection extends Duplex {

  Multiaddr localAddress();

  Multiaddr remoteAddress();
}
