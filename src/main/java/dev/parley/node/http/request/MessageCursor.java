package dev.parley.node.http.request;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.MessageRange;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// Formats and parses cursors for messages: the hlc and the first 8 digits of the id, such as
/// `115816896929660933-589dbbff`. An hlc alone stands for all messages that have it.
public final class MessageCursor {

  private static final int ID_BYTES = MessageRange.CURSOR_LENGTH - Long.BYTES;

  private MessageCursor() {}

  public static String format(Bytes cursor) {
    ByteBuffer bytes = ByteBuffer.wrap(cursor.view());
    return bytes.getLong() + "-" + HexFormat.of().toHexDigits(bytes.getInt());
  }

  /// Parses a cursor.
  ///
  /// @param ascending whether an hlc alone means the end of its messages, and not their beginning
  public static @Nullable Bytes parse(String field, @Nullable String text, boolean ascending) {
    if (text == null) {
      return null;
    }
    int dash = text.indexOf('-');
    try {
      long hlc = Hlc.parse(dash < 0 ? text : text.substring(0, dash), field);
      int id = ascending ? -1 : 0;
      if (dash >= 0) {
        byte[] digits = HexFormat.of().parseHex(text, dash + 1, text.length());
        if (digits.length != ID_BYTES) {
          throw new IllegalArgumentException("length");
        }
        id = ByteBuffer.wrap(digits).getInt();
      }
      ByteBuffer bytes = ByteBuffer.allocate(MessageRange.CURSOR_LENGTH).putLong(hlc).putInt(id);
      return Bytes.of(bytes.array());
    } catch (MalformedException | IllegalArgumentException notCursor) {
      throw HttpError.invalid(field, "must be the next of the previous page, or an hlc");
    }
  }
}
