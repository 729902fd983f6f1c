package dev.parley.node.push;

import dev.parley.base.BoundedMap;
import dev.parley.node.pool.Pool;
import dev.parley.node.push.Subscriptions.Entry;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Replicates push subscriptions with their keys, and mutes, across a pool: per user, with last
/// write wins. Subscriptions from before the pool are merged instead. Thread-safe.
public final class SharedSubscriptions {

  /// The size at which a batch is closed. One user's state is below 30 KB.
  private static final int BATCH_CHARS = 64 * 1024;

  private final Subscriptions subscriptions;
  private final Pool pool;
  private final InstantSource clock;

  /// The last-write-wins version of each user's subscriptions, kept after deletion too. It is not
  /// persisted, so state loaded from disk loses to that of a running node.
  private final Map<Address, Long> versions = new BoundedMap<>(2 * Subscriptions.MAX);

  public SharedSubscriptions(Subscriptions subscriptions, Pool pool, InstantSource clock) {
    this.subscriptions = subscriptions;
    this.pool = pool;
    this.clock = clock;
    if (subscriptions.hasKey()) {
      pool.serve(Pool.Topic.SUBSCRIPTIONS, this::receive, this::markAll);
    }
  }

  /// Replicates a user's changed subscriptions to the pool. Completes when the other nodes have
  /// them.
  Future<?> share(Address user) {
    JsonObject state = take(user);
    return state == null ? Future.succeededFuture() : send(new JsonArray().add(state));
  }

  /// Replicates all pending subscription changes to the pool, in sequential batches.
  Future<?> shareAll() {
    JsonArray batch = new JsonArray();
    int chars = 0;
    for (Address user : subscriptions.unshared()) {
      JsonObject state = take(user);
      if (state != null) {
        batch.add(state);
        chars += state.encode().length();
      }
      if (chars > BATCH_CHARS) {
        return send(batch).compose(_ -> shareAll());
      }
    }
    return batch.isEmpty() ? Future.succeededFuture() : send(batch);
  }

  private Future<?> send(JsonArray states) {
    return pool.broadcast(Pool.Topic.SUBSCRIPTIONS, new JsonObject().put("users", states));
  }

  private synchronized void markAll() {
    versions.keySet().forEach(subscriptions::markUnshared);
    subscriptions.users().forEach(subscriptions::markUnshared);
  }

  private synchronized @Nullable JsonObject take(Address user) {
    Subscriptions.Copy copy = subscriptions.takeUnshared(user);
    if (copy == null) {
      return null;
    }
    long version = versions.getOrDefault(user, 0L);
    if (copy.isEdited()) {
      version = Math.max(version + 1, clock.millis());
      versions.put(user, version);
    }
    return new JsonObject()
        .put("user", user.toString())
        .put("version", version)
        .put("seen", copy.seenMs())
        .put("lines", new JsonArray(copy.entries().stream().map(Entry::line).toList()))
        .put(
            "keys", new JsonArray(copy.entries().stream().map(one -> one.key().encode()).toList()));
  }

  private synchronized JsonObject receive(JsonObject request) {
    for (Object item : request.getJsonArray("users")) {
      JsonObject state = (JsonObject) item;
      Address user = Address.parse(state.getString("user"));
      long version = state.getLong("version");
      long seenMs = state.getLong("seen");
      long known = versions.getOrDefault(user, 0L);
      List<Entry> ours = subscriptions.entries(user);
      List<Entry> theirs = entriesIn(state);
      if (version > known || version == known && seenMs > subscriptions.seenMs(user)) {
        versions.put(user, version);
        subscriptions.replace(user, theirs);
      }
      // A state without a version comes from disk, and the other node may never have seen it.
      if (known == 0) {
        subscriptions.merge(user, ours);
      }
      if (version == 0) {
        subscriptions.merge(user, theirs);
        if (theirs.stream().anyMatch(entry -> !entry.key().equals(subscriptions.key()))) {
          // Gives both nodes a version, so that a later removal is not undone by a merge.
          subscriptions.markEdited(user);
        }
      }
    }
    return new JsonObject();
  }

  private static List<Entry> entriesIn(JsonObject state) {
    JsonArray lines = state.getJsonArray("lines");
    JsonArray keys = state.getJsonArray("keys");
    return IntStream.range(0, lines.size())
        .mapToObj(i -> new Entry(lines.getString(i), VapidKey.decode(keys.getString(i))))
        .toList();
  }
}
