package dev.parley.client.store;

import dev.parley.base.MalformedException;
import dev.parley.base.SipHash;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.cipher.Hkdf;
import dev.parley.client.cipher.OneTimeCipher;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Encrypts the rows of a database, and hides the ids by which they are found.
final class RowCipher {

  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;

  private final byte[] key;
  private final SipHash tags;

  /// The keys derive from the user's signing key, so that one passphrase unlocks everything.
  RowCipher(byte[] secret) {
    key = Hkdf.derive(null, secret, "rows", KEY_BYTES);
    tags = new SipHash(Hkdf.derive(null, secret, "tags", SipHash.KEY_LENGTH));
  }

  /// Returns a keyed hash of some values, for use as a blind index.
  long tag(Bytes... values) {
    ByteWriter input = new ByteWriter();
    Stream.of(values).forEach(input::sized);
    return tags.hash(input.toBytes().view());
  }

  /// Encrypts a row's content.
  ///
  /// @param row the row's tag, which binds the ciphertext to that row
  byte[] seal(long row, byte[] content) {
    byte[] nonce = new byte[NONCE_BYTES];
    SharedRandom.INSTANCE.nextBytes(nonce);
    return join(nonce, OneTimeCipher.seal(join(key, nonce), header(row), content));
  }

  /// Decrypts a row's content; throws [MalformedException] if authentication fails.
  byte[] open(long row, byte @Nullable [] sealed) {
    if (sealed == null || sealed.length < NONCE_BYTES) {
      throw new MalformedException("row", "is too short");
    }
    byte[] box = Arrays.copyOfRange(sealed, NONCE_BYTES, sealed.length);
    return OneTimeCipher.open(join(key, Arrays.copyOf(sealed, NONCE_BYTES)), header(row), box);
  }

  private static byte[] header(long row) {
    return ByteBuffer.allocate(Long.BYTES).putLong(row).array();
  }

  private static byte[] join(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }
}
