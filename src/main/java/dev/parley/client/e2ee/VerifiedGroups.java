package dev.parley.client.e2ee;

import dev.parley.base.BoundedMap;
import dev.parley.client.GroupClient;
import dev.parley.client.ParleyClient;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;

/** A cache of {@link VerifiedGroup}s. Entries expire after a minute. */
final class VerifiedGroups {

  private static final int MAX = 256;
  private static final long FRESH_MS = Duration.ofMinutes(1).toMillis();

  private final ParleyClient client;
  private final GroupClient groups;
  private final Map<Hash, Entry> cache = Collections.synchronizedMap(new BoundedMap<>(MAX));

  private record Entry(VerifiedGroup group, long readMs) {}

  VerifiedGroups(ParleyClient client) {
    this.client = client;
    this.groups = client.groups();
  }

  Future<VerifiedGroup> find(Hash chat) {
    Entry entry = cache.get(chat);
    return entry != null && Math.abs(client.nowMs() - entry.readMs) < FRESH_MS
        ? Future.succeededFuture(entry.group)
        : read(chat);
  }

  Future<VerifiedGroup> read(Hash chat) {
    long nowMs = client.nowMs();
    return groups
        .history(chat)
        .compose(history -> client.compute(() -> VerifiedGroup.of(history)))
        .onSuccess(group -> cache.put(chat, new Entry(group, nowMs)));
  }

  void forget(Hash chat) {
    cache.remove(chat);
  }
}
