package dev.parley.compat.demos.client;

import dev.parley.base.BoundedMap;
import dev.parley.compat.demos.proof.KemPublicKey;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;

/// Pins the encryption keys of known peers (trust on first use), to write to offline peers and to
/// detect key changes. Called on event loops, so it must not block.
public interface KnownKeys {

  Future<Optional<KemPublicKey>> find(String peer);

  Future<Void> remember(String peer, KemPublicKey key);

  /// Keeps up to 4096 keys in memory.
  static KnownKeys inMemory() {
    return new InMemory();
  }

  /// An in-memory LRU cache of peer keys.
  final class InMemory implements KnownKeys {

    private static final int MAX_KEYS = 4_096;

    private final Map<String, KemPublicKey> keys = new BoundedMap<>(MAX_KEYS);

    private InMemory() {}

    @Override
    public synchronized Future<Optional<KemPublicKey>> find(String peer) {
      return Future.succeededFuture(Optional.ofNullable(keys.get(peer)));
    }

    @Override
    public synchronized Future<Void> remember(String peer, KemPublicKey key) {
      keys.put(peer, key);
      return Future.succeededFuture();
    }
  }
}
