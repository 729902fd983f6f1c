package dev.parley.client.store;

import dev.parley.base.Internal;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The device's database cannot be read or written. The message says why, and what to do. */
@Internal
public final class StorageException extends UncheckedIOException {

  private static final long serialVersionUID = 1;

  StorageException(String message, Throwable cause) {
    super(message, new IOException(message, cause));
  }
}
