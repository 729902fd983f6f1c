package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.client.Draft;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An encrypted message in the control field of a record.
 *
 * @param keyId the id of the key
 * @param salt gives each message a different cipher key
 * @param header everything before the encrypted part; it is authenticated with that part
 * @param box the encrypted part
 */
record SealedControl(KeySource source, Hash keyId, Bytes salt, Bytes header, Bytes box) {

  static final int SALT_BYTES = 16;

  private static final Bytes PROFILE = Bytes.of(new byte[] {(byte) 0xe2, (byte) 0xe1});
  private static final int VERSION = 1;
  private static final int BEGINNING = 2 + 1 + 1;

  /** Whether a message is encrypted, in this or a newer version of the format. */
  static boolean isIn(Message message) {
    return message.textUtf8().length == 0 && isIn(message.control());
  }

  /** Whether the control of a message without text is an encrypted message. */
  static boolean isIn(Bytes control) {
    return control.length() > BEGINNING
        && control.at(0) == PROFILE.at(0)
        && control.at(1) == PROFILE.at(1);
  }

  /** Whether an encrypted message has a form that this version does not know. */
  static boolean isNewer(Bytes control) {
    int way = control.at(3);
    return control.at(2) != VERSION || way < KeySource.Pair.WAY || way > KeySource.Earlier.WAY;
  }

  /** Parses an encrypted message; throws {@link Malformed}. */
  static SealedControl parse(Bytes control, MessageContext context) {
    ByteReader in = new ByteReader(control);
    if (!in.bytes(PROFILE.length()).equals(PROFILE) || in.u8() != VERSION) {
      throw new Malformed("version", "is unknown");
    }
    int way = in.u8();
    if (way == KeySource.Pair.WAY != context.isDialog()) {
      throw new Malformed("way", "is that of other chats");
    }
    Hash keyId = Hash.of(in.bytes(Hash.LENGTH).view());
    KeySource source = KeySource.read(way, in);
    if (source instanceof KeySource.Slots slots && !slots.readers().contains(context.author())) {
      throw new Malformed("readers", "must contain the author");
    }
    Bytes salt = in.bytes(SALT_BYTES);
    Bytes header = Bytes.of(Arrays.copyOf(control.view(), in.position()));
    return new SealedControl(source, keyId, salt, header, in.rest());
  }

  /** Encrypts a message; the result is the control field of its record. */
  static Bytes seal(
      KeySource source,
      MessageKey key,
      MessageContext context,
      Draft content,
      SecureRandom random) {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return seal(source, key, context, content, Bytes.of(salt));
  }

  /** Encrypts with a given salt, which must not be used twice. */
  static Bytes seal(
      KeySource source, MessageKey key, MessageContext context, Draft content, Bytes salt) {
    ByteBuffer header = ByteBuffer.allocate(BEGINNING + Hash.LENGTH + source.length() + SALT_BYTES);
    header.put(PROFILE.view()).put((byte) VERSION).put((byte) source.way());
    header.put(key.id().view());
    source.write(header);
    header.put(salt.view());
    byte[] box = key.seal(context, salt, header.array(), PaddedContent.encode(content));
    return Bytes.of(
        ByteBuffer.allocate(header.capacity() + box.length).put(header.array()).put(box).array());
  }

  /**
   * Finds the key with which the message was encrypted.
   *
   * @param own the inbox keys of {@code reader}
   */
  Optional<MessageKey> findKey(MessageContext context, Address reader, List<InboxKey> own) {
    Optional<MessageKey> key = Optional.empty();
    if (source instanceof KeySource.Pair pair) {
      key = pair.find(context, own);
    } else if (source instanceof KeySource.Slots slots) {
      key = slots.find(keyId, context, reader, own);
    }
    return key;
  }

  /** Decrypts the message; throws {@link Malformed} if it was not sealed like this. */
  Draft open(MessageKey key, MessageContext context) {
    if (!key.id().equals(keyId)) {
      throw new Malformed("key", "is not the one that the message names");
    }
    return PaddedContent.decode(Bytes.of(key.open(context, salt, header.view(), box.view())));
  }
}
