package dev.parley.node.peers;

import dev.parley.base.BoundedMap;
import dev.parley.libp2p.ConnectionRules;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.keys.PeerId;
import java.util.Map;
import java.util.function.Consumer;

/// Logs the peers that `p2p.allow_peers` keeps out, so that an operator finds a node that is
/// missing there. Strangers cause these lines, so there is at most one a minute, and one an hour
/// for each peer.
final class RefusedPeersLog implements PeerListener {

  private static final long LINE_MILLIS = 60_000;
  private static final long PEER_MILLIS = 60 * LINE_MILLIS;

  private final Loop loop;
  private final ConnectionRules rules;
  private final Consumer<String> log;
  private final Map<PeerId, Long> quietUntil = new BoundedMap<>(256);
  private long nextLineAt = Long.MIN_VALUE;

  RefusedPeersLog(Loop loop, ConnectionRules rules, Consumer<String> log) {
    this.loop = loop;
    this.rules = rules;
    this.log = log;
  }

  @Override
  public void refused(PeerId peer) {
    long now = loop.now();
    if (rules.isUnlisted(peer) && now >= nextLineAt && now >= quietUntil.getOrDefault(peer, now)) {
      nextLineAt = now + LINE_MILLIS;
      quietUntil.put(peer, now + PEER_MILLIS);
      log.accept(
          "refused the peer "
              + peer
              + ", because p2p.allow_peers does not list it. If it is one of your nodes, add it"
              + " there and restart");
    }
  }
}
