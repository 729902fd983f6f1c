package dev.parley.libp2p;

/** A raw connection of the transport, before the handshake. */
public interface RawConnection extends Duplex {

  Multiaddr localAddress();

  Multiaddr remoteAddress();
}
