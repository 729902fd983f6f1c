package dev.parley.client.content;

import dev.parley.client.content.IdentityBlob.Item;
import dev.parley.protocol.clock.Hlc;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What a text encodes. The web client draws every format but [#PLAIN] as a card, so both clients
/// must accept exactly the same texts. `vectors/content.json` has the boundary cases.
public enum TextFormat {
  PLAIN,
  POLL,
  EVENT,
  /// An invitation to a call.
  CALL;

  static final int EVENT_ITEM = 15;
  static final int CALL_ITEM = 17;

  /// The groups are the title, the time in words, the place and the description.
  private static final Pattern EVENT_TEXT =
      Pattern.compile("(?s)📅 ([^\n]++)\n([^\n]++)(?:\n([^\n]++))?(?:\n\n(.++))?");

  private static final int MAX_LINE_BYTES = 600;
  private static final int MAX_PLACE_BYTES = 204;
  private static final int MAX_DESCRIPTION_BYTES = 3_000;
  private static final int MAX_MINUTES = 525_600;
  private static final int MAX_OCCURRENCES = 53;
  private static final int EVENT_HEAD_BYTES = Long.BYTES + Integer.BYTES + 1;
  private static final Pattern ZONE = Pattern.compile("[A-Za-z][\\w+/-]{0,63}");

  private static final int MAX_CALL_TEXT_BYTES = 100;

  /// The video flag, the device id and the time.
  private static final int CALL_HEAD_BYTES = 1 + 16 + 6;

  private static final Pattern NODE = Pattern.compile("[A-Za-z0-9]+");

  public static TextFormat of(Content.Text text) {
    if (text.poll() != null) {
      return POLL;
    }
    Item item = text.card();
    if (item == null) {
      return PLAIN;
    }
    return item.type() == EVENT_ITEM ? EVENT : CALL;
  }

  /// Returns whether edits apply. They could otherwise change what people have responded to.
  public boolean isEditable() {
    return this == PLAIN;
  }

  /// Returns whether the words of a text and its item 15 are a well-formed event.
  static boolean isEvent(String text, Item item) {
    ByteBuffer in = ByteBuffer.wrap(item.value().view());
    Matcher parts = EVENT_TEXT.matcher(text);
    if (in.remaining() < EVENT_HEAD_BYTES) {
      return false;
    }
    long startMs = in.getLong();
    long minutes = Integer.toUnsignedLong(in.getInt());
    int count = Byte.toUnsignedInt(in.get());
    return startMs >= 0
        && startMs <= Hlc.MAX_PHYSICAL_MS
        && minutes <= MAX_MINUTES
        && count >= 1
        && count <= MAX_OCCURRENCES
        && ZONE.matcher(StandardCharsets.US_ASCII.decode(in)).matches()
        && parts.matches()
        && fits(parts.group(1), MAX_LINE_BYTES)
        && fits(parts.group(2), MAX_LINE_BYTES)
        && fits(parts.group(3), MAX_PLACE_BYTES)
        && fits(parts.group(4), MAX_DESCRIPTION_BYTES);
  }

  /// Returns whether the words of a text and its item 17 are a well-formed invitation.
  static boolean isCall(String text, Item item) {
    ByteBuffer in = ByteBuffer.wrap(item.value().view());
    return in.remaining() >= CALL_HEAD_BYTES
        && Byte.toUnsignedInt(in.get()) <= 1
        && NODE.matcher(StandardCharsets.US_ASCII.decode(in.position(CALL_HEAD_BYTES))).matches()
        && fits(text, MAX_CALL_TEXT_BYTES);
  }

  private static boolean fits(@Nullable String words, int maxBytes) {
    return words == null || words.getBytes(StandardCharsets.UTF_8).length <= maxBytes;
  }
}
