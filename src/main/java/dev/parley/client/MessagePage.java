package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.SignedMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A page of messages.
@Stable
public interface MessagePage {

  /// A message that does not verify.
  interface Rejected {

    /// Returns the id that the node claimed for the message.
    String id();

    String reason();
  }

  /// Returns the messages whose id and signature this client has verified.
  List<SignedMessage> messages();

  /// Returns the messages that did not verify; do not show them to users.
  List<Rejected> rejected();

  /// Returns the cursor of the next page, null at the end.
  @Nullable String next();

  /// Returns the other user's read position in a dialog, if the node reports one. It is not
  /// verified.
  @Nullable ReadPosition peerRead();
}
