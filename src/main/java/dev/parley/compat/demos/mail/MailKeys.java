package dev.parley.compat.demos.mail;

import dev.parley.compat.demos.bus.Letter;
import dev.parley.protocol.Blake3;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// The mail store's key layout. Names are hashed, since they may be long.
final class MailKeys {

  /// The length of a name's hash, which makes collisions negligible.
  static final int NAME = 20;

  static final int SEQUENCE = 8;
  static final int ID = 16;

  private MailKeys() {}

  /// The key of a name in a realm, as a recipient and for its value.
  static byte[] box(String realm, String name) {
    return name('b', realm, name);
  }

  static byte[] sender(String realm, String name) {
    return name('s', realm, name);
  }

  static byte[] pair(String realm, String one, String other) {
    return one.compareTo(other) <= 0 ? name('p', realm, one, other) : name('p', realm, other, one);
  }

  /// Returns a message's deduplication key.
  static byte[] repeat(Letter letter) {
    return name('r', letter.realm(), letter.from(), letter.to(), letter.hash());
  }

  static byte[] realm(String realm) {
    return name('f', realm);
  }

  private static byte[] name(char kind, String... parts) {
    byte[][] encoded = new byte[parts.length][];
    int length = 1;
    for (int i = 0; i < parts.length; i++) {
      encoded[i] = parts[i].getBytes(StandardCharsets.UTF_8);
      length += 4 + encoded[i].length;
    }
    ByteBuffer input = ByteBuffer.allocate(length).put((byte) kind);
    for (byte[] part : encoded) {
      input.putInt(part.length).put(part);
    }
    return Arrays.copyOf(Blake3.hash(input.array()), NAME);
  }

  static byte[] sequence(long sequence) {
    return ByteBuffer.allocate(SEQUENCE).putLong(sequence).array();
  }

  /// A key within a queue, or within the order of values.
  static byte[] at(byte[] name, long sequence) {
    return ByteBuffer.allocate(NAME + SEQUENCE).put(name).putLong(sequence).array();
  }

  static byte[] conversation(byte[] pair, long timeMs, byte[] id) {
    return ByteBuffer.allocate(NAME + 8 + ID).put(pair).putLong(timeMs).put(id).array();
  }

  static byte[] value(byte[] realm, byte[] box) {
    return join(realm, box);
  }

  static byte[] join(byte[] first, byte[] second) {
    byte[] joined = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, joined, first.length, second.length);
    return joined;
  }
}
