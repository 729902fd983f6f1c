package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.gossipsub.Rpc.Announcement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Lazy push: announces recent messages to peers outside of the mesh (IHAVE), and requests missing
/// ones (IWANT).
final class LazyPush {

  /// The specification's max_ihave_messages: how many IHAVEs are processed per peer and heartbeat.
  static final int MAX_ANNOUNCEMENTS = 10;

  /// Dlazy: the minimum of peers that get IHAVEs.
  private static final int MIN_PEERS = 6;

  /// The fraction of peers that get IHAVEs.
  private static final double GOSSIP_FACTOR = 0.25;

  /// The timeout of a requested message.
  private static final long PROMISE_MILLIS = 3_000;

  /// The maximum time from an IWANT until its IHAVE promise is detected as broken.
  private static final long EXCUSE_MILLIS = PROMISE_MILLIS + Heartbeat.INTERVAL_MILLIS;

  private final MessageCache cache;
  private final SeenCache seen;
  private final Scores scores;
  private final Promises promises;
  private final PubSubCounters counters;
  private final Loop loop;
  private final Consumer<Peer> wake;

  LazyPush(
      MessageCache cache,
      SeenCache seen,
      Scores scores,
      PubSubCounters counters,
      Loop loop,
      Consumer<Peer> wake) {
    this.cache = cache;
    this.seen = seen;
    this.scores = scores;
    this.promises = new Promises(PROMISE_MILLIS);
    this.counters = counters;
    this.loop = loop;
    this.wake = wake;
  }

  /// Handles IHAVEs: requests unknown messages, within the limit of a heartbeat.
  void announced(Peer peer, List<Announcement> announcements) {
    if (announcements.isEmpty()) {
      return;
    }
    if (isDistrusted(peer) || ++peer.announcements > MAX_ANNOUNCEMENTS) {
      counters.refused++;
      return;
    }
    LongSet chosen = new LongSet();
    List<MessageId> missing = new ArrayList<>();
    for (Announcement announcement : announcements) {
      if (!announcement.topic().isSubscribed()) {
        continue;
      }
      for (MessageId id : announcement.ids()) {
        if (!seen.contains(id.hash()) && chosen.add(id.hash())) {
          missing.add(id);
        }
      }
    }
    ask(peer, missing);
  }

  private void ask(Peer peer, List<MessageId> missing) {
    int room = loop.now() < peer.askedAgainAt ? 0 : RpcReader.MAX_IDS - peer.asked;
    List<MessageId> wanted = RandomChoice.some(missing, room, loop.random());
    if (wanted.isEmpty()) {
      return;
    }
    peer.asked += wanted.size();
    promises.add(peer, wanted.get(loop.random().nextInt(wanted.size())), loop.now());
    peer.outbox.want(wanted);
    wake.accept(peer);
  }

  /// Handles an IWANT by sending the requested messages from the cache.
  void wanted(Peer peer, List<MessageId> ids) {
    if (ids.isEmpty()) {
      return;
    }
    if (isDistrusted(peer)) {
      counters.refused++;
      return;
    }
    for (MessageId id : ids) {
      EncodedMessage message = cache.take(id, peer);
      if (message != null) {
        peer.outbox.forward(message, loop.now());
      }
    }
    wake.accept(peer);
  }

  private boolean isDistrusted(Peer peer) {
    return scores.score(peer.stats) < Scores.GOSSIP_THRESHOLD;
  }

  /// Fulfils the IHAVE promises for a message that has arrived.
  void arrived(MessageId id) {
    promises.fulfilled(id);
  }

  /// Lowers the scores of peers that announced messages and didn't deliver them.
  void expirePromises() {
    promises.expire(
        loop.now(),
        peer -> {
          if (peer.excusedAt < loop.now() - EXCUSE_MILLIS) {
            counters.brokenPromises++;
            scores.penalize(peer.stats, 1);
          }
        });
  }

  /// Announces the latest messages of a topic to some peers outside of the mesh.
  void announce(JoinedTopic topic, List<MessageId> ids, Set<Peer> except) {
    if (ids.isEmpty()) {
      return;
    }
    List<Peer> candidates = new ArrayList<>();
    for (Peer peer : topic.subscribers()) {
      if (peer.protocol.hasMesh()
          && !peer.direct
          && !except.contains(peer)
          && !isDistrusted(peer)) {
        candidates.add(peer);
      }
    }
    int count = Math.max(MIN_PEERS, (int) (GOSSIP_FACTOR * candidates.size()));
    for (Peer peer : RandomChoice.some(candidates, count, loop.random())) {
      announce(topic, ids, peer);
    }
  }

  /// Announces to mesh peers the messages that were not forwarded to them.
  void announceWithheld(JoinedTopic topic) {
    topic
        .mesh()
        .takeWithheld()
        .forEach((peer, ids) ->
            announce(topic, ids.stream().filter(id -> cache.has(id, peer)).toList(), peer));
  }

  private void announce(JoinedTopic topic, List<MessageId> latest, Peer peer) {
    int room = peer.outbox.roomForAnnouncements();
    List<MessageId> ids =
        peer.outbox.refusesLong()
            ? latest.stream().filter(id -> cache.has(id, peer)).toList()
            : latest;
    if (room <= 0 || ids.isEmpty()) {
      return;
    }
    List<MessageId> told =
        ids.size() <= room
            ? ids
            : List.copyOf(RandomChoice.some(new ArrayList<>(ids), room, loop.random()));
    peer.outbox.announce(topic, told);
    wake.accept(peer);
  }
}
