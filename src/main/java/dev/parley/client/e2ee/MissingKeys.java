package dev.parley.client.e2ee;

import dev.parley.base.BoundedMap;
import dev.parley.client.Recipient;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Tracks, in memory, the chat keys that messages reference but the device does not have.
/// Thread-safe.
final class MissingKeys {

  private static final int MAX_CHATS = 256;
  private static final int MAX_AUTHORS = 256;

  private static final Comparator<Need> NEWEST_FIRST =
      Comparator.comparingLong(Need::hlc).reversed().thenComparing(Need::keyId);

  /// The missing keys, bounded per chat and author so that one member's bogus ids cannot evict the
  /// others.
  private final Map<Recipient, Map<Address, List<Need>>> byChat = new BoundedMap<>(MAX_CHATS);

  /// For each chat, the value of [#arrivals] when a missing key last came.
  private final Map<Recipient, Long> lastArrival = new BoundedMap<>(MAX_CHATS);

  private final List<Consumer<Recipient>> listeners = new CopyOnWriteArrayList<>();

  private long arrivals;

  private record Need(Hash keyId, long hlc) {}

  synchronized void add(Recipient chat, Message message, Hash keyId) {
    List<Need> needs =
        byChat
            .computeIfAbsent(chat, _ -> new BoundedMap<>(MAX_AUTHORS))
            .computeIfAbsent(message.author(), _ -> new ArrayList<>());
    if (needs.stream().noneMatch(need -> need.keyId.equals(keyId))) {
      needs.add(new Need(keyId, message.hlc()));
      needs.sort(NEWEST_FIRST);
      needs.subList(Math.min(needs.size(), KeyRequest.MAX_IDS), needs.size()).clear();
    }
  }

  /// See [EncryptedClient#onKeys].
  void onArrival(Consumer<Recipient> listener) {
    listeners.add(listener);
  }

  /// Removes the keys that a keyring now has, and notifies the listeners if there were any.
  void removeFound(Recipient chat, Keyring ring) {
    if (remove(chat, ring)) {
      listeners.forEach(listener -> listener.accept(chat));
    }
  }

  private synchronized boolean remove(Recipient chat, Keyring ring) {
    Map<Address, List<Need>> byAuthor = byChat.get(chat);
    if (byAuthor == null) {
      return false;
    }
    boolean hasArrived = false;
    for (List<Need> needs : byAuthor.values()) {
      hasArrived |= needs.removeIf(need -> ring.has(need.keyId));
    }
    if (hasArrived) {
      lastArrival.put(chat, ++arrivals);
    }
    byAuthor.values().removeIf(List::isEmpty);
    if (byAuthor.isEmpty()) {
      byChat.remove(chat);
    }
    return hasArrived;
  }

  synchronized boolean isAnyIn(Recipient chat) {
    return byChat.containsKey(chat);
  }

  /// Returns the key ids to request, round-robin across authors and newest first.
  synchronized List<Hash> newest(Recipient chat) {
    Collection<List<Need>> all = byChat.getOrDefault(chat, Map.of()).values();
    return IntStream.range(0, KeyRequest.MAX_IDS)
        .boxed()
        .flatMap(rank ->
            all.stream()
                .filter(needs -> rank < needs.size())
                .map(needs -> needs.get(rank))
                .sorted(NEWEST_FIRST))
        .map(Need::keyId)
        .distinct()
        .limit(KeyRequest.MAX_IDS)
        .toList();
  }

  synchronized Map<Recipient, Long> lastArrivals() {
    return Map.copyOf(lastArrival);
  }
}
