package dev.parley.protocol;

import dev.parley.base.Base58;
import dev.parley.base.MalformedException;
import dev.parley.base.Stable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The id of a node: the libp2p peer id of a secp256k1 key, which contains the public key.
@Stable
public final class NodeId extends Bytes {

  public static final int LENGTH = 39;

  private static final byte[] PREFIX = {0x00, 0x25, 0x08, 0x02, 0x12, 0x21};
  private static final int KEY_LENGTH = LENGTH - PREFIX.length;

  /// The Base58 form, cached because every record's signing string needs it.
  private @Nullable String text;

  private NodeId(byte[] value) {
    super(value);
  }

  /// Wraps `value` without copying.
  public static NodeId of(byte[] value) {
    exactly(LENGTH, value, "origin");
    if (!Arrays.equals(value, 0, PREFIX.length, PREFIX, 0, PREFIX.length)
        || (value[PREFIX.length] != 2 && value[PREFIX.length] != 3)) {
      throw new MalformedException("origin", "must be the peer id of a secp256k1 key");
    }
    return new NodeId(value);
  }

  /// Returns the peer id of a compressed public key.
  public static NodeId ofPublicKey(byte[] compressed) {
    exactly(KEY_LENGTH, compressed, "public key");
    byte[] value = Arrays.copyOf(PREFIX, LENGTH);
    System.arraycopy(compressed, 0, value, PREFIX.length, KEY_LENGTH);
    return of(value);
  }

  /// Parses base58btc.
  public static NodeId parse(String text) {
    return of(Base58.decode(text, LENGTH));
  }

  /// Returns the compressed public key inside.
  public byte[] publicKey() {
    return Arrays.copyOfRange(view(), PREFIX.length, LENGTH);
  }

  @Override
  public String toString() {
    String known = text;
    if (known == null) {
      known = Base58.encode(view());
      text = known;
    }
    return known;
  }
}
