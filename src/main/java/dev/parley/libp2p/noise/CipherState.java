package dev.parley.libp2p.noise;

import dev.parley.libp2p.Libp2pException;
import javax.crypto.SecretKey;

/// A Noise cipher state: a key and a message counter, which is the nonce.
final class CipherState {

  /// The maximum number of messages under one key, as in js-libp2p.
  static final long MAX_MESSAGES = 1L << 32;

  private static final byte[] NOTHING = {};

  private final ChaChaPoly cipher;
  private final SecretKey key;
  private long counter;

  CipherState(ChaChaPoly cipher, SecretKey key, long counter) {
    this.cipher = cipher;
    this.key = key;
    this.counter = counter;
  }

  /// Encrypts bytes in place; there must be room for the tag after them.
  void seal(byte[] bytes, int from, int count) {
    seal(NOTHING, bytes, from, count);
  }

  void seal(byte[] associated, byte[] bytes, int from, int count) {
    cipher.seal(key, next(), associated, bytes, from, count);
  }

  /// Decrypts bytes in place; the last 16 are the tag.
  void open(byte[] bytes, int from, int count) {
    open(NOTHING, bytes, from, count);
  }

  void open(byte[] associated, byte[] bytes, int from, int count) {
    cipher.open(key, next(), associated, bytes, from, count);
  }

  private long next() {
    if (counter == MAX_MESSAGES) {
      throw new Libp2pException(
          Libp2pException.Reason.LIMIT, "the key has encrypted the maximum number of messages");
    }
    return counter++;
  }
}
