package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.crypto.Mnemonic;
import java.security.SecureRandom;
import java.util.Arrays;

/**
 * The secret that all devices of a user hold, for one epoch. The secrets form a hash chain: each
 * derives from the previous one, and cannot be computed backwards. This gives forward secrecy:
 * after a device deletes the secrets of past epochs, neither it nor a thief can read their
 * messages.
 */
final class UserSecret {

  static final int BYTES = 32;

  private final long epoch;
  private final byte[] secret;

  private UserSecret(long epoch, byte[] secret) {
    this.epoch = epoch;
    this.secret = secret;
  }

  /**
   * The secret of an epoch.
   *
   * @param epoch from 1
   */
  static UserSecret of(long epoch, byte[] secret) {
    if (secret.length != BYTES) {
      throw new Malformed("secret", "must be " + BYTES + " bytes");
    }
    return new UserSecret(epoch, secret.clone());
  }

  /** The first secret of recovery words: of epoch 1, or of a later one after a new beginning. */
  static UserSecret first(long epoch, Mnemonic words) {
    return new UserSecret(epoch, Hkdf.derive(null, words.entropy(), "first", BYTES));
  }

  static UserSecret random(long epoch, SecureRandom random) {
    byte[] secret = new byte[BYTES];
    random.nextBytes(secret);
    return new UserSecret(epoch, secret);
  }

  long epoch() {
    return epoch;
  }

  byte[] bytes() {
    return secret.clone();
  }

  UserSecret next() {
    return new UserSecret(epoch + 1, Hkdf.derive(null, secret, "next", BYTES));
  }

  InboxKey inboxKey() {
    return InboxKey.of(Hkdf.derive(null, secret, "inbox", InboxKey.BYTES));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof UserSecret that
        && epoch == that.epoch
        && Arrays.equals(secret, that.secret);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(secret);
  }

  /** Hides the secret, so that a log never contains it. */
  @Override
  public String toString() {
    return "UserSecret[" + epoch + "]";
  }
}
