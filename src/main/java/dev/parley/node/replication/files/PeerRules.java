package dev.parley.node.replication.files;

import dev.parley.base.BoundedMap;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.replication.verification.PeerByteLimit;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The penalties and bandwidth limits for downloading from peers. Both survive a reconnect.
final class PeerRules {

  private static final Logger LOG = LoggerFactory.getLogger(PeerRules.class);

  static final long PENALTY_MILLIS = 600_000;

  private static final int MAX_PEERS = 4_096;

  private final Loop loop;
  private final PeerByteLimit limit;
  private final Map<PeerId, Long> penalizedUntil = new BoundedMap<>(MAX_PEERS);
  private long wrongPieces;

  PeerRules(Loop loop, PeerByteLimit limit) {
    this.loop = loop;
    this.limit = limit;
  }

  long wrongPieces() {
    return wrongPieces;
  }

  /// Penalizes a peer for a corrupt piece. Honest nodes verify each piece before sending it.
  void penalize(PeerId peer, LiveFile file) {
    wrongPieces++;
    if (penaltyMillis(peer) == 0) {
      LOG.warn(
          "{} sent a wrong piece of the file {}: it is not asked for files for {} minutes",
          peer,
          file.ref(),
          PENALTY_MILLIS / 60_000);
    }
    penalizedUntil.put(peer, loop.now() + PENALTY_MILLIS);
  }

  long penaltyMillis(PeerId peer) {
    return Math.max(0, penalizedUntil.getOrDefault(peer, loop.now()) - loop.now());
  }

  void charge(PeerId peer, int bytes) {
    limit.accountOf(peer.toString()).accept(bytes);
  }

  /// How long the peer is above its bandwidth limit.
  long debtMillis(PeerId peer) {
    return limit.debtMillis(peer.toString());
  }
}
