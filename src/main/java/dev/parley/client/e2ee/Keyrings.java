package dev.parley.client.e2ee;

import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.base.MalformedException;
import dev.parley.client.RefusedException;
import dev.parley.client.StorageException;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/// The [Keyring]s of a device, each in a store of its own. Several processes may use them at the
/// same time. The methods block.
final class Keyrings {

  private static final int CACHED = 256;

  private final DeviceStore store;
  private final Map<Hash, Keyring> cache = new BoundedMap<>(CACHED);

  /// The chats whose store has failed. Their keys are kept in memory, so that the user can go on.
  private final Map<Hash, Boolean> unsaved = new BoundedMap<>(CACHED);

  Keyrings(DeviceStore store) {
    this.store = store;
  }

  synchronized Keyring get(Hash chat) {
    Keyring cached = cache.get(chat);
    return cached == null ? reload(chat) : cached;
  }

  /// Reads a keyring again, to pick up the changes of other processes.
  synchronized Keyring reload(Hash chat) {
    try {
      if (!unsaved.containsKey(chat)) {
        cache.put(chat, KeyringCodec.read(chat, storeOf(chat).read()));
      }
    } catch (StorageException | MalformedException e) {
      failed(chat, e);
    }
    return cache.computeIfAbsent(chat, Keyring::new);
  }

  /// Atomically updates and returns a chat's keyring. Falls back to memory if the store fails.
  synchronized Keyring update(Hash chat, Consumer<Keyring> change) {
    try {
      if (!unsaved.containsKey(chat)) {
        return save(chat, change);
      }
    } catch (StorageException | MalformedException | RefusedException e) {
      failed(chat, e);
    }
    Keyring copy = KeyringCodec.read(chat, KeyringCodec.write(get(chat)));
    change.accept(copy);
    copy.limit();
    cache.put(chat, copy);
    return copy;
  }

  /// Like [#update], but fails if the store does.
  synchronized Keyring save(Hash chat, Consumer<Keyring> change) {
    AtomicReference<Keyring> changed = new AtomicReference<>();
    storeOf(chat)
        .update(stored -> {
          changed.set(KeyringCodec.read(chat, stored));
          change.accept(changed.get());
          requireNonNull(changed.get()).limit();
          Bytes written = KeyringCodec.write(changed.get());
          return written.equals(stored) ? stored : written;
        });
    cache.put(chat, changed.get());
    return requireNonNull(changed.get());
  }

  /// Records the use of keys by sent or decrypted messages.
  Keyring note(Audience audience, Collection<Keyring.Use> uses) {
    Keyring known = get(audience.chat());
    List<Keyring.Use> fresh = uses.stream().filter(use -> !known.knows(use, audience)).toList();
    return fresh.isEmpty()
        ? known
        : update(audience.chat(), ring -> fresh.forEach(use -> ring.note(use, audience)));
  }

  private void failed(Hash chat, RuntimeException cause) {
    unsaved.put(chat, true);
    LoggerFactory.getLogger(EncryptedClient.class)
        .warn("The keys of a chat are not stored: {}", cause.getMessage());
  }

  private DeviceStore storeOf(Hash chat) {
    return store.child("keys " + chat);
  }
}
