package dev.parley.client.e2ee;

import dev.parley.base.MalformedException;
import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.cipher.Hkdf;
import dev.parley.client.cipher.OneTimeCipher;
import dev.parley.client.cipher.PaddedContent;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.util.Optional;

/// The ciphertext envelope of a message, carried in the control field of its record.
///
/// @param isShared whether the chat key is a shared key
/// @param salt makes the derived cipher key unique to this message
record SealedControl(boolean isShared, Hash keyId, Bytes salt, Bytes box) {

  static final int SALT_BYTES = 16;

  private static final Bytes PROFILE = Bytes.of(new byte[] {(byte) 0xe2, (byte) 0xe1});
  private static final int VERSION = 2;
  private static final int BEGINNING = 2 + 1 + 1;

  /// Whether a message is encrypted, in any version of the format.
  static boolean isIn(Message message) {
    return message.textUtf8().length == 0 && isIn(message.control());
  }

  /// Whether the control of a message without text is an encrypted message.
  static boolean isIn(Bytes control) {
    return control.length() > BEGINNING
        && control.at(0) == PROFILE.at(0)
        && control.at(1) == PROFILE.at(1);
  }

  /// Parses the envelope; empty unless the message is encrypted in this version of the format.
  static Optional<SealedControl> of(Message message) {
    return isIn(message) ? parse(message.control()) : Optional.empty();
  }

  static Optional<SealedControl> parse(Bytes control) {
    if (control.length() < BEGINNING + Hash.LENGTH + SALT_BYTES) {
      return Optional.empty();
    }
    ByteReader in = new ByteReader(control);
    boolean isThisVersion = in.bytes(PROFILE.length()).equals(PROFILE) && in.u8() == VERSION;
    int shared = in.u8();
    return isThisVersion && shared <= 1
        ? Optional.of(new SealedControl(shared == 1, in.hash(), in.bytes(SALT_BYTES), in.rest()))
        : Optional.empty();
  }

  /// Why an encrypted message cannot be parsed.
  static Protection.Reason whyNotParsed(Bytes control) {
    int version = Byte.toUnsignedInt(control.at(PROFILE.length()));
    if (version == VERSION) {
      return Protection.Reason.DAMAGED;
    }
    return version < VERSION ? Protection.Reason.NO_KEY : Protection.Reason.NEWER;
  }

  /// Encrypts a message. Its directive stays in the clear, for nodes to read.
  static Draft seal(ChatKey key, Hash chat, Address author, Draft content) {
    byte[] salt = new byte[SALT_BYTES];
    SharedRandom.INSTANCE.nextBytes(salt);
    Bytes control = seal(key, chat, author, content, Bytes.of(salt));
    return Drafts.withDirective(
        Draft.of("", ReadMessage.sealedType(content.type()), control), Drafts.directive(content));
  }

  /// Encrypts with a given salt, which must not be used twice.
  static Bytes seal(ChatKey key, Hash chat, Address author, Draft content, Bytes salt) {
    byte[] header = header(key.isShared(), key.id(chat), salt);
    byte[] box =
        OneTimeCipher.seal(
            cipherKey(key, chat, author, salt), header, PaddedContent.encode(content));
    return new ByteWriter().bytes(header).bytes(box).toBytes();
  }

  /// Decrypts the message; throws [MalformedException] unless it authenticates for this key, chat
  /// and author.
  Draft open(ChatKey key, Hash chat, Address author) {
    if (key.isShared() != isShared || !key.id(chat).equals(keyId)) {
      throw new MalformedException("key", "is not the one that the message names");
    }
    byte[] header = header(isShared, keyId, salt);
    return PaddedContent.decode(
        Bytes.of(OneTimeCipher.open(cipherKey(key, chat, author, salt), header, box.view())));
  }

  private static byte[] header(boolean isShared, Hash keyId, Bytes salt) {
    return new ByteWriter()
        .bytes(PROFILE)
        .u8(VERSION)
        .u8(isShared ? 1 : 0)
        .bytes(keyId)
        .bytes(salt)
        .toBytes()
        .view();
  }

  private static byte[] cipherKey(ChatKey key, Hash chat, Address author, Bytes salt) {
    return Hkdf.derive(
        salt.view(), key.bytes().view(), "message", OneTimeCipher.KEY_BYTES, chat, author);
  }
}
