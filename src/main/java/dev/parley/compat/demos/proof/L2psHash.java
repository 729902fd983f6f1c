package dev.parley.compat.demos.proof;

import dev.parley.base.Digests;
import dev.parley.protocol.codec.JsonWriter;
import java.util.HexFormat;

/// The message hash of the L2PS clients: SHA-256 of a JSON text, with the bug of the clients'
/// library, which treats characters as bytes.
public final class L2psHash {

  private static final int WORD = 4;

  private L2psHash() {}

  /// Returns a message's L2PS hash in lower-case hex.
  public static String of(String from, String to, String content, long timestamp) {
    JsonWriter json =
        JsonWriter.likeJavaScript(content.length() + 256)
            .object()
            .field("from", from)
            .field("to", to)
            .field("content", content)
            .field("timestamp", timestamp)
            .end();
    return HexFormat.of().formatHex(Digests.sha256(bytes(json.toString())));
  }

  /// Packs four characters into a word by shift and XOR, like the library: the high bits of a
  /// character change the byte before it, or are lost.
  private static byte[] bytes(String text) {
    byte[] bytes = new byte[text.length()];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] ^= (byte) text.charAt(i);
      if (i % WORD != 0) {
        bytes[i - 1] ^= (byte) (text.charAt(i) >>> 8);
      }
    }
    return bytes;
  }
}
