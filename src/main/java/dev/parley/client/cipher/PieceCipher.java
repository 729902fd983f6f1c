package dev.parley.client.cipher;

import dev.parley.base.MalformedException;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Pieces;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Encrypts the plaintext slices of one file into pieces, and decrypts them. The nonce derives from
/// the index, so two different pieces with the same key and index must never leave the device
/// (nonce reuse).
public record PieceCipher(Bytes key, Hash chat, Address author) {

  private static final int KEY_BYTES = 32;
  private static final byte[] NO_HEADER = new byte[0];

  public static PieceCipher random(Hash chat, Address author) {
    byte[] key = new byte[KEY_BYTES];
    SharedRandom.INSTANCE.nextBytes(key);
    return new PieceCipher(Bytes.of(key), chat, author);
  }

  /// Pads and encrypts a slice.
  public byte[] seal(int index, byte[] slice) {
    int padded = sealedLength(slice.length) - OneTimeCipher.TAG_BYTES;
    byte[] text = padded == slice.length ? slice : Arrays.copyOf(slice, padded);
    return OneTimeCipher.seal(cipherKey(index), NO_HEADER, text);
  }

  /// Decrypts a piece.
  ///
  /// @param length the length of the plaintext slice
  /// @throws MalformedException if the piece was not encrypted from a slice of this index and
  ///   length
  public byte[] open(int index, byte[] piece, int length) {
    if (piece.length != sealedLength(length)) {
      throw new MalformedException("piece", "does not fit the size of the file");
    }
    byte[] text = OneTimeCipher.open(cipherKey(index), NO_HEADER, piece);
    for (int at = length; at < text.length; at++) {
      if (text[at] != 0) {
        throw new MalformedException("piece", "has bytes beyond the size of the file");
      }
    }
    return text.length == length ? text : Arrays.copyOf(text, length);
  }

  /// Returns the length of a slice after padding and encryption.
  public static int sealedLength(int length) {
    return (int) Pieces.sizeFor(length);
  }

  private byte[] cipherKey(int index) {
    Bytes number = Bytes.of(ByteBuffer.allocate(Integer.BYTES).putInt(index).array());
    return Hkdf.derive(null, key.view(), "piece", OneTimeCipher.KEY_BYTES, chat, author, number);
  }

  /// Omits the key, which a log must not contain.
  @Override
  public String toString() {
    return "PieceCipher";
  }
}
