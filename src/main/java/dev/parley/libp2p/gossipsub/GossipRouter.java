package dev.parley.libp2p.gossipsub;

import dev.parley.base.MalformedException;
import dev.parley.base.SipHash;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.pubsub.PubSubStats;
import dev.parley.libp2p.pubsub.TopicOptions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The GossipSub router: handles RPCs of peers and queues RPCs for them. It knows nothing about
/// streams.
final class GossipRouter {

  /// How long ids stay in the seen cache.
  static final long SEEN_MILLIS = 120_000;

  /// The capacity of the seen cache; the oldest ids are evicted early.
  private static final int SEEN_IDS = 500_000;

  /// How long a message may wait in an outbox.
  private static final long STALE_MILLIS = 5_000;

  private final PeerId self;
  private final GossipOptions options;
  private final Loop loop;
  private final RouterHost network;
  private final PubSubCounters counters = new PubSubCounters();
  private final Topics topics;
  private final Scores scores;
  private final SeenCache seen;
  private final MessageCache cache;
  private final OutboxBudget outboxes;
  private final MessageDispatcher sender;
  private final LazyPush gossip;
  private final Authenticity authenticity;
  private final MessageReceiver receiver;
  private final RpcHandler incoming;
  private final MeshCheck check;
  private final Map<PeerId, Peer> peers = new LinkedHashMap<>();
  private final Heartbeat heartbeat;
  private int lastNumber;
  private boolean closed;

  GossipRouter(PrivateKey key, Loop loop, GossipOptions options, RouterHost network) {
    this.self = key.peerId();
    this.options = options;
    this.loop = loop;
    this.network = network;
    SipHash idHash = SipHash.withRandomKey(loop.random());
    TopicTable table = new TopicTable(idHash);
    this.scores = new Scores(options.scores(), table, loop);
    this.seen = new SeenCache(SEEN_MILLIS, SEEN_IDS, loop.now());
    this.cache = new MessageCache(options.limits());
    this.outboxes =
        new OutboxBudget(options.limits().budgetBytes(), table, peers.values(), counters);
    this.sender = new MessageDispatcher(options, outboxes, scores, counters, loop);
    this.gossip = new LazyPush(cache, seen, scores, counters, loop, sender::wake);
    this.authenticity = new Authenticity(options.signing(), key, loop);
    this.receiver =
        new MessageReceiver(
            self,
            options,
            idHash,
            authenticity,
            seen,
            cache,
            gossip,
            sender,
            scores,
            counters,
            loop);
    MeshContext setting =
        new MeshContext(options.mesh(), scores, loop, sender::wake, network::discovered);
    this.topics = new Topics(this, table, setting, peers.values(), counters);
    this.incoming =
        new RpcHandler(
            new RpcReader(table, idHash),
            topics,
            peers.values(),
            receiver,
            gossip,
            scores,
            counters,
            network,
            loop);
    this.check =
        new MeshCheck(
            cache, topics, setting, network, counters, options.limits().idontwantThreshold());
    this.heartbeat = new Heartbeat(this, loop, options);
  }

  /// Registers a connected pubsub peer. Messages for it are queued until its stream is open.
  Peer connected(PeerId id, @Nullable String host, boolean outbound, PeerLink link) {
    PeerStats stats = scores.connected(id, host);
    PeerOutbox outbox =
        new PeerOutbox(
            options.limits(),
            outboxes,
            STALE_MILLIS,
            () -> {
              counters.dropped++;
              scores.slow(stats);
            });
    boolean direct = options.direct().contains(id);
    Peer peer = new Peer(++lastNumber, id, outbound, direct, link, stats, outbox);
    peers.put(id, peer);
    heartbeat.wake();
    return peer;
  }

  /// Handles a new outbound stream to a peer, on which the subscriptions are sent first.
  void opened(Peer peer, Protocol protocol) {
    peer.protocol = protocol;
    topics.introduce(peer);
    topics.moved(peer);
    drained(peer);
  }

  /// Handles the loss of the outbound stream to a peer that is still connected.
  void interrupted(Peer peer) {
    peer.outbox.interrupted(loop.now());
  }

  /// Called when a peer has reopened its stream. It may have restarted while its old connection was
  /// still half-open, and then knows neither this host's subscriptions nor its backoffs.
  void onStreamReopened(Peer peer) {
    peer.parted.clear();
    topics.repeat(peer);
  }

  /// Assumes the protocol version of a peer's inbound stream until the outbound one is negotiated.
  void onInboundProtocol(Peer peer, Protocol protocol) {
    if (peer.link.isFull()) {
      peer.protocol = protocol;
      topics.moved(peer);
    }
  }

  void disconnected(Peer peer) {
    if (peer.gone) {
      return;
    }
    peer.gone = true;
    peers.remove(peer.id, peer);
    receiver.validations().remove(peer);
    topics.forget(peer);
    peer.outbox.clear();
    scores.disconnected(peer.stats);
  }

  /// Flushes a peer's outbox when its stream is writable again.
  void drained(Peer peer) {
    sender.flush(peer);
  }

  /// Handles an RPC, without its length prefix.
  void received(Peer peer, byte[] encoded) {
    incoming.received(peer, encoded);
    if (outboxes.isExceeded()) {
      // Flush immediately, since the RPCs of all peers may arrive in one event loop turn.
      sender.flush();
    }
  }

  /// Records that a partially received RPC was dropped for lack of memory. The peer is excused,
  /// since others may have caused the shortage.
  void rpcDropped(Peer peer) {
    counters.throttled++;
    peer.excusedAt = loop.now();
  }

  /// Handles an RPC that was skipped because it exceeds the size limit.
  void tooLong(Peer peer, long length) {
    incoming.tooLong(peer, length);
  }

  void malformed(Peer peer, MalformedException reason) {
    incoming.malformed(peer, reason);
  }

  JoinedTopic join(String name, TopicOptions topicOptions) {
    if (closed) {
      throw new IllegalStateException("pubsub is closed");
    }
    return topics.join(name, topicOptions);
  }

  void leave(JoinedTopic topic) {
    topics.leave(topic);
    scores.left(topic);
  }

  Future<Integer> publish(JoinedTopic topic, Buffer data) {
    if (topic.isLeft() || closed) {
      return failed(Reason.CLOSED, "the topic was left");
    }
    if (data.length() > topic.options().maxMessageSize()) {
      return failed(Reason.LIMIT, "a message is longer than " + topic.options().maxMessageSize());
    }
    EncodedMessage message = authenticity.create(topic, data.getBytes());
    if (!receiver.identify(message)) {
      return failed(Reason.VIOLATION, "the message has no id");
    }
    if (seen.contains(message.messageId().hash())) {
      return failed(Reason.DENIED, "the same message was published already");
    }
    seen.add(message.messageId().hash(), loop.now());
    cache.put(message);
    counters.published++;
    return Future.succeededFuture(sender.publish(message));
  }

  private static Future<Integer> failed(Reason reason, String message) {
    return Future.failedFuture(new Libp2pException(reason, message));
  }

  /// Leaves all topics, and notifies the peers whose streams are writable.
  void close() {
    heartbeat.stop();
    List.copyOf(topics.all()).forEach(JoinedTopic::leave);
    sender.flush();
    incoming.close();
    closed = true;
  }

  Map<PeerId, Peer> peers() {
    return peers;
  }

  Topics topics() {
    return topics;
  }

  Scores scores() {
    return scores;
  }

  SeenCache seen() {
    return seen;
  }

  MessageCache cache() {
    return cache;
  }

  OutboxBudget outboxes() {
    return outboxes;
  }

  LazyPush gossip() {
    return gossip;
  }

  RpcHandler incoming() {
    return incoming;
  }

  MessageReceiver receiver() {
    return receiver;
  }

  MeshCheck check() {
    return check;
  }

  RouterHost network() {
    return network;
  }

  PubSubStats stats() {
    return new PubSubStats(
        peers.size(),
        topics.all().size(),
        topics.all().stream().mapToInt(topic -> topic.mesh().peers().size()).sum(),
        counters.published,
        counters.delivered,
        counters.duplicates,
        counters.rejected,
        counters.ignored,
        counters.throttled,
        counters.forwarded,
        counters.dropped,
        counters.malformed,
        counters.refused,
        counters.unknownTopics,
        counters.brokenPromises,
        counters.reconnects,
        receiver.validations().size(),
        seen.size(),
        cache.size(),
        cache.bytes(),
        peers.values().stream().mapToLong(peer -> peer.outbox.queuedBytes()).sum());
  }
}
