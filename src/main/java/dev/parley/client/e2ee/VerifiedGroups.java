package dev.parley.client.e2ee;

import dev.parley.base.BoundedMap;
import dev.parley.client.GroupClient.History;
import dev.parley.client.ParleyClient;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;

/** A cache of {@link VerifiedGroup}s. After a minute, the node is asked for newer ops. */
final class VerifiedGroups {

  private static final int MAX = 256;
  private static final long FRESH_MS = Duration.ofMinutes(1).toMillis();

  private final ParleyClient client;
  private final GroupCache disk;
  private final Map<Hash, Entry> memory = Collections.synchronizedMap(new BoundedMap<>(MAX));

  /**
   * @param history what the next request continues
   * @param readMs when the node was asked; 0 if the group has changed since
   */
  private record Entry(VerifiedGroup group, History history, long readMs) {}

  VerifiedGroups(ParleyClient client, GroupCache disk) {
    this.client = client;
    this.disk = disk;
  }

  Future<VerifiedGroup> find(Hash chat) {
    Entry entry = memory.get(chat);
    return entry != null && Math.abs(client.nowMs() - entry.readMs) < FRESH_MS
        ? Future.succeededFuture(entry.group)
        : read(chat);
  }

  /** Asks the node for the ops that this device lacks. */
  Future<VerifiedGroup> read(Hash chat) {
    long nowMs = client.nowMs();
    Entry before = memory.get(chat);
    Future<History> known =
        before == null
            ? client.compute(() -> disk.read(chat))
            : Future.succeededFuture(before.history);
    return known
        .compose(history -> update(chat, history, nowMs))
        .onSuccess(entry -> memory.put(chat, entry))
        .map(Entry::group);
  }

  private Future<Entry> update(Hash chat, History known, long nowMs) {
    return client
        .groups()
        .history(chat, known)
        .compose(history -> client.compute(() -> resolve(chat, known, history, nowMs)))
        .compose(
            entry ->
                // A cursor from a lying node may skip ops, so ask for all of them.
                entry.group.isComplete() || known.ops().isEmpty()
                    ? Future.succeededFuture(entry)
                    : update(chat, History.NONE, nowMs));
  }

  private Entry resolve(Hash chat, History known, History history, long nowMs) {
    Entry before = memory.get(chat);
    boolean isSame = before != null && before.history.equals(history);
    VerifiedGroup group = isSame ? before.group : VerifiedGroup.of(history);
    if (!history.cursor().equals(known.cursor())) {
      disk.write(chat, history);
    }
    return new Entry(group, history, nowMs);
  }

  /** Makes the next {@link #find} ask the node. */
  void forget(Hash chat) {
    memory.computeIfPresent(chat, (key, entry) -> new Entry(entry.group, entry.history, 0));
  }
}
