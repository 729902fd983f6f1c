package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;

/**
 * The message that a reply answers. A reply carries only its id: the author and the text are from
 * the message itself, which this device has verified in the same chat.
 *
 * @param author null if this device does not have the message, cannot read it, or hides it
 * @param text its first 140 characters, not escaped; empty if the author is null
 */
@Stable
public record Quote(Hash id, Address author, String text) {

  private static final int CHARACTERS = 140;

  public Quote {
    if (text.codePointCount(0, text.length()) > CHARACTERS) {
      text = text.substring(0, text.offsetByCodePoints(0, CHARACTERS - 1)) + '…';
    }
  }

  static Quote unknown(Hash id) {
    return new Quote(id, null, "");
  }

  public boolean isKnown() {
    return author != null;
  }
}
