package dev.parley.libp2p.keys;

import dev.parley.base.Base58;
import dev.parley.base.MalformedException;
import java.util.Arrays;

/// Reads the newer text form of peer ids: a CID of version 1 in base32 or base58btc.
final class Cid {

  private static final String BASE32 = "abcdefghijklmnopqrstuvwxyz234567";
  private static final int BASE32_BITS = 5;

  private static final int VERSION = 0x01;
  private static final int LIBP2P_KEY = 0x72;

  private Cid() {}

  /// Extracts a CID's multihash. The caller must bound the text's length.
  static byte[] multihash(String text) {
    byte[] cid = bytes(text);
    if (cid.length < 2 || cid[0] != VERSION || cid[1] != LIBP2P_KEY) {
      throw new MalformedException("a CID that names a peer has version 1 and the codec of keys");
    }
    return Arrays.copyOfRange(cid, 2, cid.length);
  }

  private static byte[] bytes(String text) {
    if (text.startsWith("b")) {
      return base32(text.substring(1));
    }
    if (text.startsWith("z")) {
      return Base58.decode(text.substring(1), 2 + PeerId.MAX_LENGTH);
    }
    throw new MalformedException("'" + text + "' is not a peer id");
  }

  private static byte[] base32(String text) {
    byte[] bytes = new byte[text.length() * BASE32_BITS / Byte.SIZE];
    int at = 0;
    int bits = 0;
    int value = 0;
    for (int i = 0; i < text.length(); i++) {
      int digit = BASE32.indexOf(text.charAt(i));
      if (digit < 0) {
        throw new MalformedException("'" + text.charAt(i) + "' is not a character of base32");
      }
      value = value << BASE32_BITS | digit;
      bits += BASE32_BITS;
      if (bits >= Byte.SIZE) {
        bits -= Byte.SIZE;
        bytes[at++] = (byte) (value >>> bits);
        value &= (1 << bits) - 1;
      }
    }
    if (bits >= BASE32_BITS || value != 0) {
      throw new MalformedException("a text in base32 ends in bits that are left over");
    }
    return bytes;
  }
}
