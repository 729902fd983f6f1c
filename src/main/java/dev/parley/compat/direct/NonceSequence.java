package dev.parley.compat.direct;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Creates the nonces of one direction. A nonce contains the frame's number and kind, encrypted, so
/// it looks random to others. p2p-chat accepts any nonce and never notices. The tag covers kind,
/// number and direction; the number is masked by a value derived from the tag.
final class NonceSequence {

  /// The frame kind for text, which any p2p-chat peer understands.
  static final int TEXT = 0;

  /// The frame kind for control messages between Parley peers.
  static final int CONTROL = 1;

  private static final String LABEL = "parley direct 1 marks";
  private static final int MASK_LENGTH = 8;
  private static final int TAG_LENGTH = 16;
  private static final int COUNTER_BITS = 56;
  private static final byte FOR_TAG = 1;
  private static final byte FOR_MASK = 2;

  private final Mac mac;

  /// The frame kind and sequence number hidden in a nonce.
  record Mark(int kind, long number) {}

  NonceSequence(NaclBox box, byte[] sender, byte[] receiver) {
    try {
      mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(box.derive(LABEL, sender, receiver), "HmacSHA256"));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has HMAC-SHA-256", e);
    }
  }

  /// Creates the nonce of a frame; each number must be used once.
  byte[] nonce(int kind, long number) {
    long value = (long) kind << COUNTER_BITS | number;
    byte[] tag = tag(value);
    return ByteBuffer.allocate(NaclBox.NONCE_LENGTH).putLong(value ^ mask(tag)).put(tag).array();
  }

  /// Reads the nonce of a payload; null if it isn't one of this direction.
  @Nullable Mark read(byte[] payload) {
    byte[] tag = Arrays.copyOfRange(payload, MASK_LENGTH, NaclBox.NONCE_LENGTH);
    long value = ByteBuffer.wrap(payload).getLong() ^ mask(tag);
    if (!MessageDigest.isEqual(tag, tag(value))) {
      return null;
    }
    return new Mark((int) (value >>> COUNTER_BITS), value & (1L << COUNTER_BITS) - 1);
  }

  private byte[] tag(long value) {
    mac.update(FOR_TAG);
    mac.update(ByteBuffer.allocate(Long.BYTES).putLong(0, value));
    return Arrays.copyOf(mac.doFinal(), TAG_LENGTH);
  }

  private long mask(byte[] tag) {
    mac.update(FOR_MASK);
    mac.update(tag);
    return ByteBuffer.wrap(mac.doFinal()).getLong();
  }
}
