package dev.parley.client.conversation;

import dev.parley.client.network.SignedPurge;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the purges and account deletions that cover a message. Purges of strangers are left out,
/// since a node could withhold a member's join. Immutable.
public final class PurgeIndex {

  public static final PurgeIndex NONE = new PurgeIndex(List.of(), _ -> 0);

  private record Entry(Takedown takedown, long until) {}

  private final Map<Hash, List<Entry>> byMessage = new HashMap<>();
  private final Map<Hash, List<Entry>> byChat = new HashMap<>();
  private final Map<Address, List<Entry>> byAuthor = new HashMap<>();

  /// Indexes purges, given the time at which this device first saw each.
  public PurgeIndex(List<SignedPurge> purges, ToLongFunction<SignedPurge> receivedAt) {
    for (SignedPurge purge : purges) {
      Takedown takedown =
          new Takedown(purge.id(), purge.by(), purge.ts(), receivedAt.applyAsLong(purge));
      add(byMessage, purge.scope().messages(), new Entry(takedown, Long.MAX_VALUE));
      add(byChat, purge.scope().chats(), new Entry(takedown, Long.MAX_VALUE));
      add(byAuthor, purge.scope().authors(), new Entry(takedown, purge.until()));
    }
  }

  private static <K> void add(Map<K, List<Entry>> index, List<K> keys, Entry entry) {
    keys.forEach(key -> index.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(entry));
  }

  /// Returns the authors under the purges that this device first saw after a time.
  public Set<Address> authorsPurgedAfter(long timeMs) {
    return byAuthor.entrySet().stream()
        .filter(author ->
            author.getValue().stream().anyMatch(one -> one.takedown.receivedAt() > timeMs))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  List<Takedown> covering(Hash chat, Hash id, Address author, long ts) {
    if (!byMessage.containsKey(id) && !byChat.containsKey(chat) && !byAuthor.containsKey(author)) {
      return List.of();
    }
    return Stream.of(byMessage.get(id), byChat.get(chat), byAuthor.get(author))
        .filter(Objects::nonNull)
        .flatMap(List::stream)
        .filter(entry -> ts <= entry.until)
        .map(Entry::takedown)
        .toList();
  }
}
