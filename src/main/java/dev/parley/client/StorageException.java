package dev.parley.client;

import dev.parley.base.ParleyException;
import dev.parley.base.Preview;
import org.jspecify.annotations.Nullable;

/// The device's database cannot be read or written. The message says why, and what to do.
@Preview
public final class StorageException extends ParleyException {

  private static final long serialVersionUID = 1;

  private final boolean isTemporary;

  public StorageException(String message, @Nullable Throwable cause) {
    this(message, cause, false);
  }

  public StorageException(String message, @Nullable Throwable cause, boolean isTemporary) {
    super(message, cause);
    this.isTemporary = isTemporary;
  }

  /// Returns whether a retry may succeed: the disk is full, or another process holds the lock.
  public boolean isTemporary() {
    return isTemporary;
  }
}
