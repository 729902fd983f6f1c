package dev.parley.node.peers;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PeerId;
import dev.parley.libp2p.mdns.Mdns;
import dev.parley.libp2p.mdns.MdnsOptions;
import dev.parley.libp2p.mdns.Multicast;
import dev.parley.node.FailureText;
import io.vertx.core.Future;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds peers on the local network by mDNS. */
final class LocalPeers {

  private static final Logger LOG = LoggerFactory.getLogger(LocalPeers.class);

  /** A separate service name, so that peers of other libp2p networks are not dialled. */
  private static final MdnsOptions OPTIONS = MdnsOptions.DEFAULT.withService("_p2p-mes._udp.local");

  /** Peers announce themselves about every minute. */
  private static final long LIFETIME_MILLIS = 300_000;

  private final Host host;
  private Multicast lan;
  private Mdns mdns;
  private boolean closed;

  private LocalPeers(Host host) {
    this.host = host;
  }

  static LocalPeers start(Host host, Future<Multicast> lan) {
    LocalPeers local = new LocalPeers(host);
    lan.onComplete(
        local::opened,
        failure ->
            LOG.warn("peers on the local network cannot be found: {}", FailureText.of(failure)));
    return local;
  }

  private void opened(Multicast opened) {
    lan = opened;
    if (closed) {
      lan.close();
    } else {
      mdns = Mdns.start(host, lan, OPTIONS, this::found);
    }
  }

  /** Dials only as many as the node needs, because an attacker can announce any number. */
  private void found(PeerId peer, List<Multiaddr> addresses) {
    host.addressBook().add(peer, addresses, LIFETIME_MILLIS);
    if (!ConnectionSummary.of(host).areEnough() && host.connection(peer) == null) {
      host.connect(peer)
          .onFailure(
              failure ->
                  LOG.debug("the local peer {} cannot be reached: {}", peer, failure.toString()));
    }
  }

  void close() {
    closed = true;
    if (mdns != null) {
      mdns.close();
      lan.close();
    }
  }
}
