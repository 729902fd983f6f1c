package dev.parley.cli.shell;

import org.jspecify.annotations.Nullable;

/// Ends a command with an error message for the user.
public final class Failure extends RuntimeException {

  private static final long serialVersionUID = 1;

  public Failure(String message) {
    super(message);
  }

  public Failure(@Nullable String message, Throwable cause) {
    super(message, cause);
  }
}
