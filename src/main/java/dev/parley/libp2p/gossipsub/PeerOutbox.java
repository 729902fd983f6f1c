package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.gossipsub.Rpc.Announcement;
import dev.parley.libp2p.gossipsub.Rpc.PeerHint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The outgoing queue of a peer: control messages first, then this host's messages, then forwarded
/// ones. It is flushed once at the end of a loop turn. When it is full, messages are dropped and
/// the peer's score falls.
final class PeerOutbox {

  /// The target size of one write to the peer's stream.
  private static final int WRITE_LENGTH = 256 * 1024;

  /// The memory overhead of a queued message.
  private static final int OVERHEAD = 32;

  /// The memory overhead of a queued message id.
  private static final int ID_OVERHEAD = 48;

  /// This host's messages may wait longer by this factor, since no other peer has them.
  private static final int OWN_EXPIRY_FACTOR = 6;

  /// If a peer closes the stream within this time after a large message, it is assumed to reject
  /// large messages.
  private static final long REFUSAL_MILLIS = 10_000;

  private static final long NEVER = Long.MIN_VALUE / 2;

  private final GossipLimits limits;
  private final OutboxBudget budget;
  private final long staleMillis;
  private final Runnable dropped;
  private final Map<String, Boolean> subscriptions = new LinkedHashMap<>(0);
  private final Map<JoinedTopic, @Nullable PruneOrder> meshChanges = new LinkedHashMap<>(0);
  private final List<Announcement> announcements = new ArrayList<>(0);
  private final ArrayList<MessageId> wanted = new ArrayList<>(0);
  private final ArrayList<MessageId> unwanted = new ArrayList<>(0);
  private final MessageQueue own = new MessageQueue();
  private final MessageQueue forwarded = new MessageQueue();
  private int announced;
  private int queuedBytes;
  private int idBytes;
  private boolean scheduled;

  /// When the last message was sent that exceeds some implementations' size limit.
  private long longSentAt = NEVER;

  private boolean refusesLong;

  /// A queued PRUNE; null means GRAFT.
  private record PruneOrder(long backoffSeconds, List<PeerHint> peers) {}

  PeerOutbox(GossipLimits limits, OutboxBudget budget, long staleMillis, Runnable dropped) {
    this.limits = limits;
    this.budget = budget;
    this.staleMillis = staleMillis;
    this.dropped = dropped;
  }

  /// Queues a SUBSCRIBE or UNSUBSCRIBE; the last one of a topic wins.
  void subscription(String topic, boolean subscribe) {
    subscriptions.remove(topic);
    subscriptions.put(topic, subscribe);
  }

  void graft(JoinedTopic topic) {
    meshChanges.remove(topic);
    meshChanges.put(topic, null);
  }

  /// Drops a GRAFT that is not sent yet.
  void cancelGraft(JoinedTopic topic) {
    meshChanges.remove(topic, null);
  }

  void prune(JoinedTopic topic, long backoffSeconds, List<PeerHint> peers) {
    meshChanges.remove(topic);
    meshChanges.put(topic, new PruneOrder(backoffSeconds, peers));
  }

  /// Drops old announcements and messages that could not be sent in time.
  void heartbeat(long now) {
    announcements.clear();
    announced = 0;
    expire(forwarded, now - staleMillis);
    expire(own, now - OWN_EXPIRY_FACTOR * staleMillis);
  }

  private void expire(MessageQueue queue, long before) {
    while (queue.size() > 0 && queue.waitingSince() < before) {
      remove(queue);
      dropped.run();
    }
  }

  /// The number of ids that can still be announced in this heartbeat.
  int roomForAnnouncements() {
    return RpcReader.MAX_IDS - announced;
  }

  void announce(JoinedTopic topic, List<MessageId> ids) {
    announcements.add(new Announcement(topic, ids));
    announced += ids.size();
  }

  void want(List<MessageId> ids) {
    ids.forEach(id -> addUpToLimit(wanted, id));
  }

  void dontWant(MessageId id) {
    addUpToLimit(unwanted, id);
  }

  private void addUpToLimit(List<MessageId> target, MessageId id) {
    if (target.size() < RpcReader.MAX_IDS) {
      target.add(id);
      idBytes += id.bytes().length + ID_OVERHEAD;
      budget.add(id.bytes().length + ID_OVERHEAD);
    }
  }

  /// Removes the queued IWANTs and IDONTWANTs; false if there were none.
  boolean dropIds() {
    if (idBytes == 0) {
      return false;
    }
    wanted.clear();
    wanted.trimToSize();
    unwanted.clear();
    unwanted.trimToSize();
    budget.add(-idBytes);
    idBytes = 0;
    return true;
  }

  /// Drops the newest queued message; returns false if there is none. Old ones stay, so that a peer
  /// that never reads is still penalized when they expire.
  boolean dropNewest() {
    MessageQueue queue = forwarded.size() > 0 ? forwarded : own;
    if (queue.size() == 0) {
      return false;
    }
    release(queue.removeLast());
    return true;
  }

  /// Releases the memory when the peer has disconnected.
  void clear() {
    dropIds();
    while (queuedMessages() > 0) {
      dropNewest();
    }
  }

  /// Queues a message of this host; false if the queue is full.
  boolean publish(EncodedMessage message, long now) {
    return add(own, message, now);
  }

  /// Queues a forwarded message; false if the queue is full.
  boolean forward(EncodedMessage message, long now) {
    return add(forwarded, message, now);
  }

  /// Handles a lost stream. rust-libp2p closes it after a message above 64 KiB, and permanently
  /// after a few. Such a peer is sent no more large messages, and must get them otherwise, for
  /// example by sync.
  void interrupted(long now) {
    refusesLong |= now - longSentAt < REFUSAL_MILLIS;
  }

  boolean refusesLong() {
    return refusesLong;
  }

  /// Whether the peer accepts messages of this length.
  boolean takes(EncodedMessage message) {
    return !refusesLong || !isLong(message);
  }

  private static boolean isLong(EncodedMessage message) {
    return message.field().length > GossipLimits.COMMON_RPC;
  }

  private boolean add(MessageQueue queue, EncodedMessage message, long now) {
    if (!takes(message)) {
      return false;
    }
    int size = message.field().length + OVERHEAD;
    if (queuedBytes + size > limits.outboxBytes()
        || own.size() + forwarded.size() >= limits.outboxMessages()) {
      dropped.run();
      return false;
    }
    queue.add(message, now);
    queuedBytes += size;
    budget.add(OVERHEAD);
    budget.retain(message);
    return true;
  }

  /// Marks the outbox as scheduled; false if it was already.
  boolean schedule() {
    boolean first = !scheduled;
    scheduled = true;
    return first;
  }

  int queuedBytes() {
    return queuedBytes;
  }

  /// The bytes of queued messages and ids.
  int memory() {
    return queuedBytes + idBytes;
  }

  int queuedMessages() {
    return own.size() + forwarded.size();
  }

  /// Sends queued messages while the stream is writable.
  void flush(PeerLink link, UnwantedIds unwantedByPeer, long now) {
    scheduled = false;
    while (!link.isFull()) {
      RpcWriter writer = new RpcWriter(Math.min(queuedBytes + 64, WRITE_LENGTH + 4_096));
      writeControl(writer);
      EncodedMessage message;
      while (writer.length() < WRITE_LENGTH && (message = next(unwantedByPeer, now)) != null) {
        writer.message(message);
        longSentAt = isLong(message) ? now : longSentAt;
      }
      if (writer.length() == 0) {
        return;
      }
      link.write(writer.finish());
    }
  }

  private void writeControl(RpcWriter writer) {
    subscriptions.forEach(
        (topic, subscribe) -> writer.subscription(JoinedTopic.bytes(topic), subscribe));
    meshChanges.forEach((topic, prune) -> {
      if (prune == null) {
        writer.graft(topic);
      } else {
        writer.prune(topic, prune.backoffSeconds, prune.peers);
      }
    });
    if (!unwanted.isEmpty()) {
      writer.dontWant(unwanted);
    }
    if (!wanted.isEmpty()) {
      writer.want(wanted);
    }
    announcements.forEach(announcement -> writer.have(announcement.topic(), announcement.ids()));
    writer.endControl();
    subscriptions.clear();
    meshChanges.clear();
    dropIds();
    announcements.clear();
  }

  private @Nullable EncodedMessage next(UnwantedIds unwantedByPeer, long now) {
    while (own.size() > 0) {
      EncodedMessage message = remove(own);
      if (takes(message)) {
        return message;
      }
    }
    expire(forwarded, now - staleMillis);
    while (forwarded.size() > 0) {
      EncodedMessage message = remove(forwarded);
      if (takes(message) && !unwantedByPeer.contains(message.messageId().hash())) {
        return message;
      }
    }
    return null;
  }

  private EncodedMessage remove(MessageQueue queue) {
    EncodedMessage message = queue.peek();
    queue.remove();
    release(message);
    return message;
  }

  private void release(EncodedMessage message) {
    queuedBytes -= message.field().length + OVERHEAD;
    budget.add(-OVERHEAD);
    budget.release(message);
  }
}
