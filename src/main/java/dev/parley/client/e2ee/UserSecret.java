package dev.parley.client.e2ee;

import dev.parley.base.MalformedException;
import dev.parley.client.cipher.Hkdf;
import dev.parley.client.content.Draft;
import dev.parley.crypto.Mnemonic;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.jspecify.annotations.Nullable;

/// The secret that all devices of a user hold. It decrypts the key grants addressed to the user.
public final class UserSecret {

  static final int BYTES = 32;

  private final byte[] secret;

  /// The key pair and its digest are computed lazily, since most commands need neither and would
  /// start more slowly.
  private @Nullable AsymmetricCipherKeyPair keyPair;

  private @Nullable Hash keyDigest;

  private UserSecret(byte[] secret, @Nullable Hash keyDigest) {
    if (secret.length != BYTES) {
      throw new MalformedException("secret", "must be " + BYTES + " bytes");
    }
    this.secret = secret.clone();
    this.keyDigest = keyDigest;
  }

  public static UserSecret of(byte[] secret) {
    return new UserSecret(secret, null);
  }

  /// A secret whose [#keyDigest] was stored with it.
  static UserSecret of(byte[] secret, @Nullable Hash keyDigest) {
    return new UserSecret(secret, keyDigest);
  }

  static UserSecret of(Mnemonic words) {
    return of(Hkdf.derive(null, words.entropy(), "first", BYTES));
  }

  static UserSecret random(SecureRandom random) {
    byte[] secret = new byte[BYTES];
    random.nextBytes(secret);
    return of(secret);
  }

  byte[] bytes() {
    return secret.clone();
  }

  synchronized AsymmetricCipherKeyPair keyPair() {
    if (keyPair == null) {
      keyPair = Box.keyPair(Hkdf.derive(null, secret, "kem", BYTES));
    }
    return keyPair;
  }

  public Bytes publicKey() {
    return Box.publicKey(keyPair());
  }

  /// See [Contact#digestOf].
  synchronized Hash keyDigest() {
    if (keyDigest == null) {
      keyDigest = Contact.digestOf(publicKey());
    }
    return keyDigest;
  }

  /// The key of the user's own dialog, which needs no grant.
  ChatKey ownChatKey() {
    return ChatKey.of(
        Hash.of(new byte[Hash.LENGTH]), 0, false, Hkdf.derive(null, secret, "self", BYTES));
  }

  /// Decrypts a message of the user's own dialog; empty unless it was encrypted with this secret.
  public Optional<Draft> decryptOwn(Message message) {
    try {
      return SealedControl.of(message)
          .map(sealed -> sealed.open(ownChatKey(), message.chat(), message.author()));
    } catch (MalformedException _) {
      return Optional.empty();
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof UserSecret that && Arrays.equals(secret, that.secret);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(secret);
  }

  /// Hides the secret, so that a log never contains it.
  @Override
  public String toString() {
    return "UserSecret";
  }
}
