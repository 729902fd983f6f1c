package dev.parley.libp2p.sim;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.transport.Duplex;
import dev.parley.libp2p.transport.ForwardingDuplex;
import dev.parley.libp2p.transport.RawConnection;

/// Something on top of a link, with the addresses of the link.
record DuplexLink(Duplex duplex, RawConnection link) implements RawConnection, ForwardingDuplex {

  @Override
  public Multiaddr localAddress() {
    return link.localAddress();
  }

  @Override
  public Multiaddr remoteAddress() {
    return link.remoteAddress();
  }
}
