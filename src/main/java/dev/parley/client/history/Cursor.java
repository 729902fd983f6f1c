package dev.parley.client.history;

import dev.parley.base.Malformed;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * The position of a message in its chat, in the nodes' cursor format: the hlc and the first 8
 * digits of the id. So paging that started at a node can continue in the local history.
 */
public record Cursor(long hlc, int id) implements Comparable<Cursor> {

  public static Cursor of(Message message) {
    return new Cursor(message.hlc(), ByteBuffer.wrap(message.key().view()).getInt());
  }

  /**
   * Parses a cursor, null for none.
   *
   * @param isAscending whether an hlc alone means the end of its messages, and not their beginning
   */
  public static Cursor parse(String text, boolean isAscending) {
    if (text == null) {
      return null;
    }
    int dash = text.indexOf('-');
    if (dash < 0) {
      return new Cursor(Hlc.parse(text, "after"), isAscending ? -1 : 0);
    }
    try {
      return new Cursor(
          Hlc.parse(text.substring(0, dash), "after"),
          HexFormat.fromHexDigits(text, dash + 1, text.length()));
    } catch (IllegalArgumentException e) {
      throw new Malformed("after", "must be the next of the previous page, or an hlc");
    }
  }

  @Override
  public int compareTo(Cursor other) {
    int order = Long.compare(hlc, other.hlc);
    return order == 0 ? Integer.compareUnsigned(id, other.id) : order;
  }

  @Override
  public String toString() {
    return hlc + "-" + HexFormat.of().toHexDigits(id);
  }
}
