package dev.parley.node.backup;

import dev.parley.base.failure.FailureText;
import java.io.IOException;
import java.nio.file.FileSystemException;

/// A backup or a restore has failed. The message is for the operator.
public class BackupException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  BackupException(String message) {
    super(message);
  }

  /// @param action what failed, such as `cannot write to /backups`
  BackupException(String action, IOException cause) {
    super(action + ": " + describe(cause), cause);
  }

  /// Formats an I/O error, with the file name if it is known.
  static String describe(IOException failure) {
    return failure instanceof FileSystemException named && named.getFile() != null
        ? named.getFile() + ": " + FailureText.of(failure)
        : FailureText.of(failure);
  }

  /// A file of a backup is missing or has changed.
  public static final class Damaged extends BackupException {

    private static final long serialVersionUID = 1L;

    Damaged(String message) {
      super(message);
    }
  }

  /// Another backup is being written to the same directory.
  static final class Busy extends BackupException {

    private static final long serialVersionUID = 1L;

    Busy(String message) {
      super(message);
    }
  }
}
