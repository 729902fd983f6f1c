package dev.parley.libp2p.gossipsub;

import dev.parley.base.SipHash;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.pubsub.PubSubMessage;
import dev.parley.libp2p.pubsub.Validation;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles a received message: drops duplicates, validates, delivers and forwards it.
final class MessageReceiver {

  private static final Logger LOG = LoggerFactory.getLogger(MessageReceiver.class);

  /// The size of the cache of invalid message ids, by which the senders of duplicates are penalized
  /// too.
  private static final int INVALID_IDS = 20_000;

  /// The timeout of a validation.
  private static final long VALIDATION_MILLIS = 30_000;

  private final PeerId self;
  private final Function<PubSubMessage, byte[]> idFunction;
  private final int idontwantThreshold;
  private final SipHash idHash;
  private final Authenticity authenticity;
  private final SeenCache seen;
  private final SeenCache invalid;
  private final MessageCache cache;
  private final LazyPush gossip;
  private final MessageDispatcher sender;
  private final Scores scores;
  private final PubSubCounters counters;
  private final Loop loop;
  private final PendingValidations validations;
  private final RecentDeliveries recent = new RecentDeliveries();

  MessageReceiver(
      PeerId self,
      GossipOptions options,
      SipHash idHash,
      Authenticity authenticity,
      SeenCache seen,
      MessageCache cache,
      LazyPush gossip,
      MessageDispatcher sender,
      Scores scores,
      PubSubCounters counters,
      Loop loop) {
    this.self = self;
    this.idFunction = options.messageId();
    this.idontwantThreshold = options.limits().idontwantThreshold();
    this.idHash = idHash;
    this.authenticity = authenticity;
    this.seen = seen;
    this.invalid = new SeenCache(GossipRouter.SEEN_MILLIS, INVALID_IDS, loop.now());
    this.cache = cache;
    this.gossip = gossip;
    this.sender = sender;
    this.scores = scores;
    this.counters = counters;
    this.loop = loop;
    this.validations =
        new PendingValidations(options.limits(), VALIDATION_MILLIS, loop, this::decided);
  }

  PendingValidations validations() {
    return validations;
  }

  void receive(Peer peer, EncodedMessage message) {
    JoinedTopic topic = message.joinedTopic();
    if (!topic.isSubscribed()) {
      counters.unknownTopics++;
      return;
    }
    if (message.dataLength() > topic.options().maxMessageSize()) {
      peer.fault = "its messages are too long";
      reject(peer, topic);
      return;
    }
    if (!authenticity.hasRightFields(message)) {
      peer.fault = authenticity.wrongFields();
      reject(peer, topic);
      return;
    }
    if (!identify(message) || message.isFrom(self)) {
      counters.ignored++;
      return;
    }
    gossip.arrived(message.messageId());
    peer.check.arrived(peer.stats, message.messageId());
    if (seen.contains(message.messageId().hash())) {
      known(peer, message);
    } else {
      unknown(peer, message);
    }
  }

  /// Computes the message id; false if that fails.
  boolean identify(EncodedMessage message) {
    try {
      byte[] id = idFunction.apply(message);
      if (id == null || id.length == 0 || id.length > MessageId.MAX_LENGTH) {
        return false;
      }
      message.identify(new MessageId(id, idHash.hash(id)));
      return true;
    } catch (RuntimeException e) {
      LOG.debug("no id for a message of topic {}", message.topic(), e);
      return false;
    }
  }

  private void known(Peer peer, EncodedMessage message) {
    counters.duplicates++;
    JoinedTopic topic = message.joinedTopic();
    long hash = message.messageId().hash();
    if (invalid.contains(hash)) {
      scores.invalid(peer.stats, topic);
    } else if (!validations.copied(message.messageId(), peer)
        && countsDeliveries(topic)
        && recent.counts(hash, peer, loop.now())) {
      scores.meshDelivery(peer.stats, topic);
    }
  }

  private static boolean countsDeliveries(JoinedTopic topic) {
    return topic.options().scoring().meshDeliveries().isOn();
  }

  private void unknown(Peer peer, EncodedMessage message) {
    JoinedTopic topic = message.joinedTopic();
    if (!validations.hasRoom(peer, message) && topic.validator() != null) {
      // Leave a throttled message out of the seen cache, so that a duplicate or an IHAVE can
      // deliver it later.
      counters.throttled++;
      return;
    }
    switch (authenticity.verify(message)) {
      case REJECT -> reject(peer, topic);
      case IGNORE -> counters.ignored++;
      case ACCEPT -> onAuthentic(peer, message);
    }
  }

  private void onAuthentic(Peer peer, EncodedMessage message) {
    seen.add(message.messageId().hash(), loop.now());
    if (message.dataLength() >= idontwantThreshold) {
      sender.dontWant(message, peer);
    }
    if (message.joinedTopic().validator() == null) {
      accepted(message, peer, List.of());
    } else {
      validations.validate(message, peer);
    }
  }

  private void reject(Peer peer, JoinedTopic topic) {
    counters.rejected++;
    scores.invalid(peer.stats, topic);
  }

  private void decided(
      EncodedMessage message, Peer peer, List<Peer> others, Validation validation) {
    switch (validation) {
      case ACCEPT -> accepted(message, peer, others);
      case IGNORE -> counters.ignored++;
      case REJECT -> {
        invalid.add(message.messageId().hash(), loop.now());
        reject(peer, message.joinedTopic());
        others.forEach(other -> scores.invalid(other.stats, message.joinedTopic()));
      }
    }
  }

  private void accepted(EncodedMessage message, Peer peer, List<Peer> others) {
    JoinedTopic topic = message.joinedTopic();
    if (!topic.isSubscribed()) {
      return;
    }
    counters.delivered++;
    scores.firstDelivery(peer.stats, topic);
    if (countsDeliveries(topic)) {
      others.forEach(other -> scores.meshDelivery(other.stats, topic));
      recent.add(message, peer, loop.now());
    }
    cache.put(message);
    sender.forward(message, peer, others);
    try {
      topic.deliver(message);
    } catch (RuntimeException e) {
      LOG.warn("the handler of {} failed", topic.name(), e);
    }
  }

  void heartbeat() {
    validations.expire();
    recent.expire(loop.now());
    invalid.expire(loop.now());
  }
}
