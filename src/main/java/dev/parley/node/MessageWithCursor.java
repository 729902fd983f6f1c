package dev.parley.node;

import dev.parley.base.Stable;
import dev.parley.protocol.SignedMessage;

/// An item of [Parley#committed(String)].
@Stable
public interface MessageWithCursor {

  /// Returns the committed message.
  SignedMessage message();

  /// Returns the position after this message. It is opaque, has at most 64 ASCII characters, and is
  /// valid only at the node that made it.
  String cursor();
}
