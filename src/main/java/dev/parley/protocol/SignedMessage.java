package dev.parley.protocol;

import dev.parley.base.Stable;
import org.jspecify.annotations.Nullable;

/// A message as its author signed it and nodes store it. Its content may be encrypted.
@Stable
public interface SignedMessage {

  /// Returns the id of the message.
  Hash key();

  Address author();

  Hash chat();

  ChatKind kind();

  /// Returns the recipient in a dialog; null in groups and channels.
  @Nullable Address peer();

  /// Returns the HLC timestamp, which orders the messages of a chat.
  long hlc();

  /// Returns when the author signed the message, in Unix milliseconds.
  long ts();

  /// Returns the `msg_type`; 0 for a regular message.
  int type();

  /// Returns the text; empty if the message is encrypted or has none.
  String text();

  /// Returns opaque bytes, such as ciphertext; empty if absent.
  Bytes control();
}
