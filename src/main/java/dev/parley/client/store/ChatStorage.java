package dev.parley.client.store;

import dev.parley.base.Stable;

/**
 * All that a device stores for a user, in one SQLite database: keys, settings, chats and messages.
 * Texts, names and secrets are encrypted with the user's key, and what is erased is overwritten.
 * Several clients and several processes may use it at the same time.
 *
 * <p>A file takes up to a gigabyte, and a storage in memory 64 MB. Above that, the largest chat
 * loses its oldest messages.
 */
@Stable
public interface ChatStorage {

  /** Creates a volatile storage. {@code Account.storage()} returns a persistent one. */
  static ChatStorage inMemory() {
    return ChatStorageImpl.inMemory();
  }
}
