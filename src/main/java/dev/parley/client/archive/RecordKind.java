package dev.parley.client.archive;

import dev.parley.base.Malformed;
import java.nio.ByteBuffer;

/** The kinds of records in an archive, in the order of their numbers. */
enum RecordKind {
  ACCOUNT,
  MAP,
  PEOPLE,
  CHAT,
  OPS,
  MESSAGES,
  PIECE,
  KEYS;

  /** The length of a record's kind and length. */
  static final int HEAD_BYTES = 5;

  static RecordKind of(int number) {
    if (number < 1 || number > values().length) {
      throw new Malformed("it has a record of an unknown kind");
    }
    return values()[number - 1];
  }

  byte[] head(int length) {
    return ByteBuffer.allocate(HEAD_BYTES).put((byte) (ordinal() + 1)).putInt(length).array();
  }
}
