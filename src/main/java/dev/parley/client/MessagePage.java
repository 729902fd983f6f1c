package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.SignedMessage;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A page of messages. */
@Stable
@NullMarked
public interface MessagePage {

  /** A message that does not verify. */
  interface Rejected {

    /** The id by which the node sent it. */
    String id();

    String reason();
  }

  /** Messages whose id and signature this client has verified. */
  List<SignedMessage> messages();

  /** Messages that did not verify; do not show them to users. */
  List<Rejected> rejected();

  /** The cursor of the next page, null at the end. */
  @Nullable String next();

  /** How far the peer of a dialog has read, as the node says; null if unknown and in groups. */
  @Nullable ReadPosition peerRead();
}
