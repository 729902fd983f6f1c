package dev.parley.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import dev.parley.protocol.Signed;
import java.nio.charset.StandardCharsets;

/**
 * The beginning of a message, so that an inbox page needs little memory.
 *
 * @param text at most 140 characters
 * @param control empty if there is none, or if it was omitted
 * @param controlOmitted whether there is a control that is too long for a preview
 */
public record Preview(
    Hash id,
    Address author,
    long ts,
    long hlc,
    int type,
    String text,
    Bytes control,
    boolean controlOmitted) {

  private static final int CHARACTERS = 140;

  /** Large enough for a short message that is encrypted for a few members of a group. */
  public static final int CONTROL_BYTES = 2_048;

  public static Preview of(Message message) {
    Signed signed = message.signed();
    boolean omitted = message.control().length() > CONTROL_BYTES;
    return new Preview(
        message.key(),
        signed.author(),
        signed.originTs(),
        signed.hlc(),
        message.type(),
        beginning(message.textUtf8()),
        omitted ? Bytes.EMPTY : message.control(),
        omitted);
  }

  private static String beginning(byte[] utf8) {
    int characters = 0;
    int end = 0;
    while (end < utf8.length) {
      boolean startsCharacter = (utf8[end] & 0xc0) != 0x80;
      if (startsCharacter && characters++ == CHARACTERS) {
        break;
      }
      end++;
    }
    return new String(utf8, 0, end, StandardCharsets.UTF_8);
  }
}
