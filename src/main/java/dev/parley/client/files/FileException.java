package dev.parley.client.files;

import dev.parley.base.ParleyException;
import dev.parley.base.Preview;

/// A file cannot be sent or fetched. The message is meant for the user.
@Preview
public final class FileException extends ParleyException {

  private static final long serialVersionUID = 1;

  public enum Reason {
    /// The file exceeds the size limit of the network or of the method.
    TOO_LARGE,
    /// The source file changed during the upload.
    CHANGED,
    /// The file has expired, or was withdrawn or purged.
    GONE,
    /// The node is missing pieces of the file. They may still arrive.
    INCOMPLETE,
    /// The file fails its integrity check, and would at any other node too.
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

  /// Returns whether the file can never be fetched. Other files of its message may still be there.
  public boolean isLost() {
    return reason == Reason.GONE || reason == Reason.DAMAGED;
  }
}
