package dev.parley.cli;

import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.TestWallet;
import java.nio.file.Path;
import java.security.SecureRandom;

/// Makes what `parley key new` makes, without its cost.
public final class KeyFiles {

  private KeyFiles() {}

  /// Returns the address of the new user.
  public static String create(String file, String passphrase) {
    return createKey(file, passphrase).address().toString();
  }

  public static SigningKey createKey(String file, String passphrase) {
    SigningKey key = TestWallet.create(Path.of(file), passphrase);
    ChatStorageImpl storage = TestStorage.beside(Path.of(file), key);
    OwnKeys.create(storage.keys(), new SecureRandom());
    storage.release();
    return key;
  }
}
