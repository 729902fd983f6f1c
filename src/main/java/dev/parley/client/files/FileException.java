package dev.parley.client.files;

import dev.parley.base.Stable;
import org.jspecify.annotations.NullMarked;

/** A file cannot be sent or fetched. The message is meant for the user. */
@Stable
@NullMarked
public final class FileException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /** Why not. */
  public enum Reason {
    /** It is larger than the network or the method allows. */
    TOO_LARGE,
    /** Its source changed while it was being sent. */
    CHANGED,
    /** It has expired, or was withdrawn or purged. */
    GONE,
    /** The node lacks pieces of it. They may still arrive. */
    INCOMPLETE,
    /** It is not what its author's message says. No other node has a better copy. */
    DAMAGED,
    CANCELLED
  }

  private final Reason reason;

  FileException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }

  /** Whether the file can never be fetched. Other files of its message may still be there. */
  public boolean isLost() {
    return reason == Reason.GONE || reason == Reason.DAMAGED;
  }
}
