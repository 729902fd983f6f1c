package dev.parley.libp2p.gossipsub;

import dev.parley.base.async.Alarm;
import dev.parley.libp2p.Loop;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The periodic maintenance of a router, once a second while it has peers or messages.
final class Heartbeat {

  /// The specification's period for reconnecting direct peers.
  private static final long DIRECT_MILLIS = 300_000;

  /// The heartbeat slowdown factor of an idle router, which only has old state to expire.
  private static final int IDLE_BEATS = 30;

  static final long INTERVAL_MILLIS = 1_000;

  /// The delay of the first heartbeat.
  private static final long FIRST_MILLIS = 100;

  private final GossipRouter router;
  private final Loop loop;
  private final GossipOptions options;
  private final Alarm alarm;
  private boolean isIdle;
  private long directDue;

  Heartbeat(GossipRouter router, Loop loop, GossipOptions options) {
    this.router = router;
    this.loop = loop;
    this.options = options;
    this.directDue = loop.now();
    this.alarm = loop.alarm(this::ring);
    alarm.within(FIRST_MILLIS);
  }

  void stop() {
    alarm.close();
  }

  /// Restores the normal heartbeat interval. Call it when a peer connects.
  void wake() {
    if (isIdle) {
      alarm.within(INTERVAL_MILLIS);
    }
  }

  private void ring() {
    isIdle = router.peers().isEmpty() && router.cache().size() == 0;
    alarm.within(INTERVAL_MILLIS * (isIdle ? IDLE_BEATS : 1));
    beat();
  }

  void beat() {
    long now = loop.now();
    router.scores().heartbeat();
    router.seen().expire(now);
    router.receiver().heartbeat();
    router.gossip().expirePromises();
    for (Peer peer : List.copyOf(router.peers().values())) {
      peer.announcements = 0;
      peer.asked = 0;
      peer.unwanted.heartbeat();
      peer.outbox.heartbeat(now);
      router.incoming().banIfHostile(peer);
    }
    Map<JoinedTopic, List<MessageId>> latest = router.cache().announced();
    for (JoinedTopic topic : List.copyOf(router.topics().all())) {
      maintain(topic, latest.getOrDefault(topic, List.of()));
    }
    router.topics().heartbeat(now);
    router.check().heartbeat();
    router.cache().shift();
    connectDirect(now);
  }

  private void maintain(JoinedTopic topic, List<MessageId> latest) {
    topic.mesh().maintain();
    topic.fanout().heartbeat();
    Set<Peer> served = topic.isSubscribed() ? topic.mesh().peers() : topic.fanout().peers();
    router.gossip().announceWithheld(topic);
    router.gossip().announce(topic, latest, served);
  }

  private void connectDirect(long now) {
    if (now < directDue) {
      return;
    }
    directDue = now + DIRECT_MILLIS;
    options.direct().stream()
        .filter(peer -> !router.peers().containsKey(peer))
        .forEach(router.network()::connect);
  }
}
