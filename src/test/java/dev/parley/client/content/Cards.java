package dev.parley.client.content;

import dev.parley.client.content.IdentityBlob.Item;
import dev.parley.protocol.Bytes;
import java.util.HexFormat;

/// Texts in the formats that only the web client writes.
public final class Cards {

  private Cards() {}

  /// Returns an event of 90 minutes. The text must have an event's lines.
  public static Content event(String text) {
    return withItem(text, TextFormat.EVENT_ITEM, "000001a3185c5000" + "0000005a" + "01" + "555443");
  }

  /// Returns an invitation to a voice call.
  public static Content call(String text) {
    return withItem(text, TextFormat.CALL_ITEM, "00" + "01".repeat(16) + "01a3185c5000" + "78");
  }

  private static Content withItem(String text, int type, String hex) {
    Item item = new Item(type, Bytes.of(HexFormat.of().parseHex(hex)));
    return new Content.Unknown(Draft.of(text, Content.Type.TEXT.number(), item.encode()));
  }
}
