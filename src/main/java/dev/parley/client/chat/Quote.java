package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.client.content.Mention;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The message that a reply answers. A reply carries only its id: the author and the text are from
 * the message itself, which this device has verified in the same chat.
 */
@Stable
@NullMarked
public interface Quote {

  Hash id();

  /**
   * Null if this device does not have the message, cannot read it, or hides it, or if it was
   * deleted or has disappeared.
   */
  @Nullable Address author();

  /**
   * Its first 140 characters, without Markdown and not escaped; empty if the author is null. A
   * mention in it has the beginning of the address, never the words of the sender.
   */
  String text();

  /** The places in the text at which to show the reader's own names. */
  List<Mention> mentions();

  /** When the message disappears, and its quote with it; null for never. */
  @Nullable Instant disappearsAt();

  default boolean isKnown() {
    return author() != null;
  }
}
