package dev.parley.crypto;

import dev.parley.base.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;

/// Wallets that cost nothing to open, since most tests open them again and again.
public final class TestWallet {

  private TestWallet() {}

  /// Writes a new key.
  public static SigningKey create(Path file, String passphrase) {
    SecureRandom random = new SecureRandom();
    SigningKey key = SigningKey.random(random);
    try {
      SecretFile.create(file, Wallet.encrypt(key, passphrase.toCharArray(), 2, 1));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return key;
  }
}
