package dev.parley.protocol;

import dev.parley.base.Stable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A message as its author signed it and nodes store it. Its content may be encrypted. */
@Stable
@NullMarked
public interface SignedMessage {

  /** The id of the message. */
  Hash key();

  Address author();

  Hash chat();

  ChatKind kind();

  /** The recipient in a dialog; null in groups and channels. */
  @Nullable Address peer();

  /** The HLC timestamp, which orders the messages of a chat. */
  long hlc();

  /** When the author signed the message, in Unix milliseconds. */
  long ts();

  /** The {@code msg_type}; 0 for a regular message. */
  int type();

  /** The text; empty if the message is encrypted or has none. */
  String text();

  /** Opaque bytes, such as ciphertext; empty if absent. */
  Bytes control();
}
