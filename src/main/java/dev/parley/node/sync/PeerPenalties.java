package dev.parley.node.sync;

import dev.parley.base.BoundedMap;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.keys.PeerId;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts the offences of peers that sent forged records, and bans them after too many.
final class PeerPenalties {

  private static final Logger LOG = LoggerFactory.getLogger(PeerPenalties.class);

  private static final int MAX_PEERS = 4_096;

  /// Added to the gossip score for each offence; a negative score excludes from the mesh.
  private static final double SCORE = -20;

  /// A peer is banned after this many batches with forged records.
  static final int MAX_OFFENCES = 3;

  static final long BAN_MILLIS = 3_600_000;

  private final Host host;
  private final Map<PeerId, Integer> counts = new BoundedMap<>(MAX_PEERS);

  PeerPenalties(Host host) {
    this.host = host;
  }

  void add(PeerId peer, int forgedRecords) {
    int count = counts.merge(peer, 1, Integer::sum);
    LOG.warn("{} sent {} forged records, offence number {}", peer, forgedRecords, count);
    if (count >= MAX_OFFENCES) {
      counts.remove(peer);
      LOG.warn("{} is banned for {} minutes", peer, BAN_MILLIS / 60_000);
      host.ban(peer, BAN_MILLIS, "it sent forged records repeatedly");
    }
  }

  double score(PeerId peer) {
    return SCORE * counts.getOrDefault(peer, 0);
  }
}
