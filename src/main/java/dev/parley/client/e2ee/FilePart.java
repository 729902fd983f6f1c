package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.client.Attachment;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * A part of a file, in the control field of a separate record. It is encrypted with the file's key,
 * which is in the message that has the attachment.
 *
 * @param content the bytes; the last part is padded with zeros
 */
record FilePart(int index, byte[] content) {

  static final int BYTES = Attachment.PART_BYTES;

  private static final int STEP = 1024;
  private static final byte[] BEGINNING = {(byte) 0xe2, (byte) 0xe1, 1, 4};
  private static final int HEADER = BEGINNING.length + Hash.LENGTH + Short.BYTES;

  /** Encrypts a part; the result is the control field of its record. */
  static Bytes seal(MessageKey key, MessageContext context, byte[] file, int index) {
    int start = index * BYTES;
    int length = Math.min(BYTES, file.length - start);
    byte[] padded = new byte[(length + STEP - 1) / STEP * STEP];
    System.arraycopy(file, start, padded, 0, length);
    byte[] header = header(key, index);
    byte[] box = OneTimeCipher.seal(key.ofPart(context, index), header, padded);
    return Bytes.of(ByteBuffer.allocate(HEADER + box.length).put(header).put(box).array());
  }

  private static byte[] header(MessageKey key, int index) {
    return ByteBuffer.allocate(HEADER)
        .put(BEGINNING)
        .put(key.id().view())
        .putShort((short) index)
        .array();
  }

  /** Decrypts a part; empty if it belongs to another file or fails authentication. */
  static Optional<FilePart> open(MessageKey key, MessageContext context, Bytes control) {
    if (control.length() < HEADER) {
      return Optional.empty();
    }
    int index = Short.toUnsignedInt(ByteBuffer.wrap(control.view()).getShort(HEADER - Short.BYTES));
    byte[] header = header(key, index);
    if (!Arrays.equals(header, Arrays.copyOf(control.view(), HEADER))) {
      return Optional.empty();
    }
    try {
      byte[] box = Arrays.copyOfRange(control.view(), HEADER, control.length());
      return Optional.of(
          new FilePart(index, OneTimeCipher.open(key.ofPart(context, index), header, box)));
    } catch (Malformed e) {
      return Optional.empty();
    }
  }
}
