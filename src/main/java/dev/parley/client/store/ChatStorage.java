package dev.parley.client.store;

import dev.parley.base.Preview;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.crypto.SigningKey;
import java.nio.file.Path;

/// All that a device stores for a user, in one SQLite database: keys, settings, chats and messages.
/// Texts, names and secrets are encrypted with the user's key, and what is erased is overwritten.
/// Several clients and several processes may use it at the same time.
///
/// A file takes up to a gigabyte, and a storage in memory 64 MB. Above that, the largest chat loses
/// its oldest messages.
@Preview
public interface ChatStorage {

  /// Opens or creates a persistent storage for a user whose keys the application keeps, such as in
  /// a vault. It needs no key file, and so no scrypt. The method blocks.
  ///
  /// If the file is lost, the same key and secret restore the history that the node still has.
  ///
  /// @param file the database, in a directory that exists
  /// @param key the user's signing key, which also encrypts the file
  /// @param secret 32 random bytes, from which the user's encryption key derives
  /// @throws dev.parley.base.MalformedException if the secret has another length
  /// @throws dev.parley.crypto.UnusableKeyException if the file was created with another secret
  /// @throws dev.parley.client.StorageException if the file cannot be used, or is another user's
  static ChatStorage at(Path file, SigningKey key, byte[] secret) {
    ChatStorageImpl storage = ChatStorageImpl.at(file, key, keys -> keys);
    OwnKeys.supply(storage.keys(), secret);
    return storage;
  }

  /// Creates a volatile storage. [#at] and `Account.storage()` return persistent ones.
  static ChatStorage inMemory() {
    return ChatStorageImpl.inMemory();
  }
}
