package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The secret with which an author encrypts messages of one chat. Its public id is a key commitment:
 * no other key has that id, so one message cannot decrypt to different texts for different readers.
 */
final class MessageKey {

  static final int BYTES = 32;

  private final byte[] secret;

  /** Computed lazily, since the ids of most stored keys are never needed. */
  private volatile Hash id;

  private MessageKey(byte[] secret) {
    this.secret = secret;
  }

  static MessageKey of(byte[] secret) {
    if (secret.length != BYTES) {
      throw new Malformed("key", "must be " + BYTES + " bytes");
    }
    return new MessageKey(secret.clone());
  }

  /** Parses concatenated keys. */
  static List<MessageKey> all(Bytes secrets) {
    ByteReader in = new ByteReader(secrets);
    List<MessageKey> keys = new ArrayList<>();
    while (in.position() < secrets.length()) {
      keys.add(of(in.bytes(BYTES).view()));
    }
    return keys;
  }

  static MessageKey random(SecureRandom random) {
    byte[] secret = new byte[BYTES];
    random.nextBytes(secret);
    return new MessageKey(secret);
  }

  /**
   * The key that only the owners of two inbox keys can compute.
   *
   * @param own the pair of either of them
   * @param from the author's public key
   * @param to the reader's
   */
  static MessageKey between(InboxKey own, Bytes from, Bytes to, MessageContext context) {
    byte[] common = own.agree(own.publicKey().equals(from) ? to : from);
    return new MessageKey(
        Hkdf.derive(null, common, "pair", BYTES, from, to, context.chat(), context.author()));
  }

  Hash id() {
    if (id == null) {
      id = Hash.of(Hkdf.derive(null, secret, "id", Hash.LENGTH));
    }
    return id;
  }

  byte[] bytes() {
    return secret.clone();
  }

  byte[] seal(MessageContext context, Bytes salt, byte[] header, byte[] text) {
    return OneTimeCipher.seal(cipherKey(context, salt), header, text);
  }

  byte[] open(MessageContext context, Bytes salt, byte[] header, byte[] box) {
    return OneTimeCipher.open(cipherKey(context, salt), header, box);
  }

  private byte[] cipherKey(MessageContext context, Bytes salt) {
    return Hkdf.derive(
        salt.view(), secret, "message", OneTimeCipher.KEY_BYTES, context.chat(), context.author());
  }

  /** Encrypts another key with this one. */
  Bytes wrap(MessageKey key) {
    return Bytes.of(OneTimeCipher.seal(wrappingKey(key.id()), new byte[0], key.secret));
  }

  /** Decrypts the key with this id. */
  MessageKey unwrap(Hash expected, Bytes wrapped) {
    return of(OneTimeCipher.open(wrappingKey(expected), new byte[0], wrapped.view()));
  }

  private byte[] wrappingKey(Hash key) {
    return Hkdf.derive(key.view(), secret, "slot", OneTimeCipher.KEY_BYTES);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof MessageKey that && Arrays.equals(secret, that.secret);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(secret);
  }

  /** Shows only the id, so that a log never contains the secret. */
  @Override
  public String toString() {
    return "MessageKey[" + id() + "]";
  }
}
