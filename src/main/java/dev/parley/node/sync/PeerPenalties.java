package dev.parley.node.sync;

import dev.parley.base.BoundedMap;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.keys.PeerId;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the offences of peers that sent forged records, and bans them after too many. */
final class PeerPenalties {

  private static final Logger LOG = LoggerFactory.getLogger(PeerPenalties.class);

  private static final int MAX_PEERS = 4_096;

  /** Added to the gossip score for each offence; a negative score excludes from the mesh. */
  private static final double SCORE = -20;

  private final Host host;
  private final SyncOptions options;
  private final Map<PeerId, Integer> counts = new BoundedMap<>(MAX_PEERS);

  PeerPenalties(Host host, SyncOptions options) {
    this.host = host;
    this.options = options;
  }

  void add(PeerId peer, int forgedRecords) {
    int count = counts.merge(peer, 1, Integer::sum);
    LOG.warn("{} sent {} forged records, offence number {}", peer, forgedRecords, count);
    if (count >= options.offences()) {
      counts.remove(peer);
      LOG.warn("{} is banned for {} minutes", peer, options.banMillis() / 60_000);
      host.ban(peer, options.banMillis(), "it sent forged records repeatedly");
    }
  }

  double score(PeerId peer) {
    return SCORE * counts.getOrDefault(peer, 0);
  }
}
