package dev.parley.libp2p.gossipsub;

import dev.parley.base.BoundedMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The cache of recent valid messages, for IHAVE and IWANT.
final class MessageCache {

  /// The specification's gossip_retransmission: how often a peer can request the same message.
  static final int MAX_RETRANSMISSIONS = 3;

  /// The number of IWANT counters for all peers. Evicting the oldest lets its peer request that
  /// message again.
  static final int MAX_REQUESTS = 16_384;

  private static final int MAX_SETTLED = 32;

  /// For how many heartbeats a message is announced.
  private static final int GOSSIP_WINDOWS = 3;

  /// For how many heartbeats a message stays in the cache.
  private static final int CACHE_WINDOWS = 5;

  private final int maxMessages;
  private final long maxBytes;
  private final Map<MessageId, EncodedMessage> byId = new HashMap<>();
  private final Map<Request, Integer> requests = new BoundedMap<>(MAX_REQUESTS);
  private final Deque<EncodedMessage> inOrder = new ArrayDeque<>();

  /// The number of messages in each of the last heartbeats, the current one first.
  private final int[] windows = new int[CACHE_WINDOWS];

  private long bytes;

  private record Request(long idHash, int peerNumber) {}

  MessageCache(GossipLimits limits) {
    maxMessages = limits.cacheMessages();
    maxBytes = limits.cacheBytes();
  }

  void put(EncodedMessage message) {
    if (byId.putIfAbsent(message.messageId(), message) != null) {
      return;
    }
    inOrder.addLast(message);
    windows[0]++;
    bytes += message.field().length;
    while (inOrder.size() > maxMessages || bytes > maxBytes) {
      forgetOldest();
    }
  }

  /// Returns a message for a peer; null if it isn't cached, or was sent to this peer too often.
  @Nullable EncodedMessage take(MessageId id, Peer peer) {
    EncodedMessage cached = byId.get(id);
    if (cached == null) {
      return null;
    }
    int times = requests.merge(new Request(id.hash(), peer.number), 1, Integer::sum);
    return times > MAX_RETRANSMISSIONS ? null : cached;
  }

  /// Whether a message is cached, and within a peer's size limit.
  boolean has(MessageId id, Peer peer) {
    EncodedMessage cached = byId.get(id);
    return cached != null && peer.outbox.takes(cached);
  }

  /// The ids to announce in each topic, the latest first. If messages come so fast that they leave
  /// the cache early, only the younger half is announced, since announced messages must be
  /// delivered on request.
  Map<JoinedTopic, List<MessageId>> announced() {
    Map<JoinedTopic, List<MessageId>> ids = new LinkedHashMap<>();
    int left = recent();
    long room = maxBytes / 2;
    for (Iterator<EncodedMessage> latest = inOrder.descendingIterator();
        left > 0 && room > 0;
        left--) {
      EncodedMessage message = latest.next();
      room -= message.field().length;
      ids.computeIfAbsent(message.joinedTopic(), _ -> new ArrayList<>()).add(message.messageId());
    }
    return ids;
  }

  private int recent() {
    int recent = 0;
    for (int i = 0; i < GOSSIP_WINDOWS; i++) {
      recent += windows[i];
    }
    return Math.min(recent, Math.max(1, maxMessages / 2));
  }

  /// Returns the last messages before the latest heartbeat, which their recipients have received
  /// and still cache.
  List<EncodedMessage> settled() {
    Iterator<EncodedMessage> latest = inOrder.descendingIterator();
    for (int i = 0; i < windows[0]; i++) {
      latest.next();
    }
    List<EncodedMessage> settled = new ArrayList<>();
    for (int i = 0; i < Math.min(windows[1], MAX_SETTLED); i++) {
      settled.add(latest.next());
    }
    return settled;
  }

  /// Removes the oldest window, at each heartbeat.
  void shift() {
    while (windows[windows.length - 1] > 0) {
      forgetOldest();
    }
    System.arraycopy(windows, 0, windows, 1, windows.length - 1);
    windows[0] = 0;
  }

  int size() {
    return inOrder.size();
  }

  long bytes() {
    return bytes;
  }

  private void forgetOldest() {
    EncodedMessage oldest = inOrder.removeFirst();
    byId.remove(oldest.messageId());
    bytes -= oldest.field().length;
    int window = windows.length - 1;
    while (windows[window] == 0) {
      window--;
    }
    windows[window]--;
  }
}
