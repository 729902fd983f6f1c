package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.gossipsub.Rpc.PeerHint;
import dev.parley.libp2p.gossipsub.Rpc.Prune;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The mesh of a topic: the peers that exchange full messages with this host. Chooses them by
/// score, backoff and direction.
final class Mesh {

  /// The specification's number of peers for opportunistic grafting.
  private static final int OPPORTUNISTIC_PEERS = 2;

  /// The interval of opportunistic grafting.
  private static final long OPPORTUNISTIC_MILLIS = 60_000;

  /// A mesh with a lower median score grafts better peers.
  private static final double OPPORTUNISTIC_THRESHOLD = 5;

  /// From this score on, peer exchange is accepted from a peer.
  private static final double EXCHANGE_THRESHOLD = 10;

  private static final long PRUNE_BACKOFF_MILLIS = 60_000;
  private static final long UNSUBSCRIBE_BACKOFF_MILLIS = 10_000;

  /// A GRAFT within this time after a PRUNE counts as a flood.
  private static final long GRAFT_FLOOD_MILLIS = 10_000;

  private final JoinedTopic topic;
  private final MeshContext context;
  private final MeshOptions options;
  private final Scores scores;
  private final Backoffs backoffs;
  private final Set<Peer> peers = new LinkedHashSet<>();
  private Map<Peer, List<MessageId>> withheld = new LinkedHashMap<>();
  private long lastOpportunity;

  Mesh(JoinedTopic topic, MeshContext context, Backoffs backoffs) {
    this.topic = topic;
    this.context = context;
    this.options = context.options();
    this.scores = context.scores();
    this.backoffs = backoffs;
    this.lastOpportunity = now();
  }

  Set<Peer> peers() {
    return peers;
  }

  Backoffs backoffs() {
    return backoffs;
  }

  /// Schedules an IHAVE for a mesh peer instead of the full message; returns false if too many are
  /// pending.
  boolean withhold(Peer peer, MessageId id) {
    List<MessageId> ids = withheld.computeIfAbsent(peer, _ -> new ArrayList<>());
    return ids.size() < RpcReader.MAX_IDS && ids.add(id);
  }

  /// The messages that were withheld from each peer since the last call.
  Map<Peer, List<MessageId>> takeWithheld() {
    Map<Peer, List<MessageId>> taken = withheld;
    withheld = new LinkedHashMap<>();
    return taken;
  }

  /// Grafts the initial mesh peers when the topic is joined.
  void open() {
    graftSome(options.degree(), _ -> true);
  }

  /// Called when the topic is left: prunes all peers, with a backoff.
  void close() {
    for (Peer peer : List.copyOf(peers)) {
      prune(peer, UNSUBSCRIBE_BACKOFF_MILLIS, List.of());
    }
  }

  /// Grafts a newly subscribed peer immediately if the mesh is too small.
  void subscribed(Peer peer) {
    if (topic.isSubscribed() && peers.size() < options.low() && isCandidate(peer)) {
      graft(peer);
    }
  }

  /// Removes a peer that has unsubscribed or disconnected from the mesh.
  void remove(Peer peer) {
    if (peers.remove(peer)) {
      scores.pruned(peer.stats, topic);
      peer.check.reset(peer.stats);
    }
  }

  /// Prunes an unresponsive peer from the mesh.
  void drop(Peer peer) {
    if (peers.contains(peer)) {
      refuse(peer, false);
    }
  }

  /// Handles a peer's GRAFT, its request to join the mesh.
  void grafted(Peer peer) {
    if (!topic.isSubscribed() || peers.contains(peer)) {
      return;
    }
    long backoff = backoffs.remaining(peer.id, now());
    if (backoff > 0 && !peer.parted.get(topic.index())) {
      // After a restart a peer doesn't know its backoff: it gets the remaining time once, without a
      // penalty.
      prune(peer, Backoffs.wholeSeconds(backoff), List.of());
    } else if (backoff > 0) {
      punish(peer, backoff);
      refuse(peer, false);
    } else if (peer.direct || scores.score(peer.stats) < 0) {
      refuse(peer, false);
    } else if (peers.size() >= MeshOptions.HIGH && !peer.outbound) {
      refuse(peer, true);
    } else {
      peers.add(peer);
      scores.grafted(peer.stats, topic);
    }
  }

  private void punish(Peer peer, long remainingBackoff) {
    scores.penalize(peer.stats, 1);
    long soon = PRUNE_BACKOFF_MILLIS - GRAFT_FLOOD_MILLIS;
    if (remainingBackoff > soon) {
      scores.penalize(peer.stats, 1);
    }
  }

  private void refuse(Peer peer, boolean tellOthers) {
    prune(peer, PRUNE_BACKOFF_MILLIS, tellOthers ? others(peer) : List.of());
  }

  /// Handles a peer's PRUNE: removes it from the mesh, and starts a backoff.
  void pruned(Peer peer, Prune prune) {
    remove(peer);
    // Cancel a GRAFT that a subscription in the same RPC may have queued; the peer would penalize
    // it during the backoff.
    peer.outbox.cancelGraft(topic);
    peer.parted.set(topic.index());
    long backoff =
        prune.backoffSeconds() == 0
            ? PRUNE_BACKOFF_MILLIS
            : Backoffs.millis(prune.backoffSeconds());
    backoffs.add(peer.id, now(), backoff);
    if (options.peerExchange() && scores.score(peer.stats) >= EXCHANGE_THRESHOLD) {
      prune.peers().forEach(context.discovered());
    }
  }

  /// Keeps the size of the mesh within its bounds, at each heartbeat.
  void maintain() {
    backoffs.expire(now() - slack());
    pruneLowScores();
    if (peers.size() < options.low()) {
      graftSome(options.degree() - peers.size(), _ -> true);
    }
    if (peers.size() > MeshOptions.HIGH) {
      dropSurplus();
    }
    if (peers.size() >= options.low()) {
      graftSome(options.outbound() - outboundCount(peers), peer -> peer.outbound);
    }
    graftOpportunistically();
  }

  private void pruneLowScores() {
    for (Peer peer : List.copyOf(peers)) {
      if (scores.score(peer.stats) < 0) {
        refuse(peer, false);
      }
    }
  }

  /// Prunes an oversized mesh. It keeps the best-scoring peers and random others, with enough
  /// outbound ones.
  private void dropSurplus() {
    List<Peer> ranked = RandomChoice.shuffled(new ArrayList<>(peers), context.loop().random());
    ranked.sort(Comparator.comparingDouble((Peer peer) -> scores.score(peer.stats)).reversed());
    RandomChoice.shuffled(
        ranked.subList(MeshOptions.BEST_KEPT, ranked.size()), context.loop().random());
    List<Peer> kept = new ArrayList<>(ranked.subList(0, options.degree()));
    List<Peer> dropped = new ArrayList<>(ranked.subList(options.degree(), ranked.size()));
    int missing = options.outbound() - outboundCount(kept);
    for (int i = 0; i < dropped.size() && missing > 0; i++) {
      int replaceable = lastInbound(kept);
      if (dropped.get(i).outbound && replaceable >= 0) {
        dropped.set(i, kept.set(replaceable, dropped.get(i)));
        missing--;
      }
    }
    dropped.forEach(peer -> refuse(peer, true));
  }

  private static int lastInbound(List<Peer> kept) {
    for (int i = kept.size() - 1; i >= 0; i--) {
      if (!kept.get(i).outbound) {
        return i;
      }
    }
    return -1;
  }

  private static int outboundCount(Collection<Peer> among) {
    int count = 0;
    for (Peer peer : among) {
      count += peer.outbound ? 1 : 0;
    }
    return count;
  }

  /// Opportunistic grafting: if the median score is low, grafts better peers.
  private void graftOpportunistically() {
    if (peers.size() < 2 || now() - lastOpportunity < OPPORTUNISTIC_MILLIS) {
      return;
    }
    lastOpportunity = now();
    double[] sorted = peers.stream().mapToDouble(p -> scores.score(p.stats)).sorted().toArray();
    double median = sorted[sorted.length / 2];
    if (median < OPPORTUNISTIC_THRESHOLD) {
      graftSome(OPPORTUNISTIC_PEERS, peer -> scores.score(peer.stats) > median);
    }
  }

  private void graftSome(int count, Predicate<Peer> suitable) {
    if (count <= 0 || !topic.isSubscribed()) {
      return;
    }
    List<Peer> candidates = new ArrayList<>();
    for (Peer peer : topic.subscribers()) {
      if (isCandidate(peer) && suitable.test(peer)) {
        candidates.add(peer);
      }
    }
    RandomChoice.some(candidates, count, context.loop().random()).forEach(this::graft);
  }

  private boolean isCandidate(Peer peer) {
    return peer.protocol.hasMesh()
        && !peer.direct
        && !peers.contains(peer)
        && !backoffs.isActive(peer.id, now() - slack())
        && scores.score(peer.stats) >= 0;
  }

  /// Returns the margin added to a backoff, since the peer started its timer later.
  private long slack() {
    return Heartbeat.INTERVAL_MILLIS;
  }

  private void graft(Peer peer) {
    peers.add(peer);
    scores.grafted(peer.stats, topic);
    peer.outbox.graft(topic);
    context.wake().accept(peer);
  }

  private void prune(Peer peer, long backoffMillis, List<PeerHint> others) {
    remove(peer);
    peer.parted.set(topic.index());
    backoffs.add(peer.id, now(), backoffMillis);
    boolean newer = peer.protocol.hasBackoff();
    peer.outbox.prune(topic, newer ? backoffMillis / 1_000 : -1, newer ? others : List.of());
    context.wake().accept(peer);
  }

  /// Peer exchange: chooses other peers for a pruned one.
  private List<PeerHint> others(Peer except) {
    if (!options.peerExchange() || scores.score(except.stats) < 0) {
      return List.of();
    }
    List<Peer> others = new ArrayList<>();
    for (Peer peer : topic.subscribers()) {
      if (peer != except && scores.score(peer.stats) >= 0) {
        others.add(peer);
      }
    }
    return RandomChoice.some(others, RpcReader.MAX_HINTS, context.loop().random()).stream()
        .map(peer -> new PeerHint(peer.id.bytes(), new byte[0]))
        .toList();
  }

  private long now() {
    return context.loop().now();
  }
}
