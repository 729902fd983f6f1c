package dev.parley.libp2p.gossipsub;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The fanout peers of a topic: they get this host's messages while it isn't subscribed itself.
final class Fanout {

  /// How long the peers are kept after the last message.
  private static final long LIFETIME_MILLIS = 60_000;

  private final JoinedTopic topic;
  private final MeshContext context;
  private final Set<Peer> peers = new LinkedHashSet<>(0);
  private long lastPublished;

  Fanout(JoinedTopic topic, MeshContext context) {
    this.topic = topic;
    this.context = context;
  }

  Set<Peer> peers() {
    return peers;
  }

  /// Returns the fanout peers for a publish, and tops them up if necessary.
  Set<Peer> used() {
    lastPublished = context.loop().now();
    fill();
    return peers;
  }

  void remove(Peer peer) {
    peers.remove(peer);
  }

  void heartbeat() {
    if (peers.isEmpty()) {
      return;
    }
    if (context.loop().now() - lastPublished > LIFETIME_MILLIS) {
      peers.clear();
      return;
    }
    peers.removeIf(peer -> !isSuitable(peer));
    fill();
  }

  private void fill() {
    int missing = context.options().degree() - peers.size();
    if (missing <= 0) {
      return;
    }
    List<Peer> candidates = new ArrayList<>();
    for (Peer peer : topic.subscribers()) {
      if (isSuitable(peer) && !peers.contains(peer)) {
        candidates.add(peer);
      }
    }
    peers.addAll(RandomChoice.some(candidates, missing, context.loop().random()));
  }

  private boolean isSuitable(Peer peer) {
    return peer.protocol.hasMesh()
        && !peer.direct
        && context.scores().score(peer.stats) >= Scores.PUBLISH_THRESHOLD;
  }
}
