package dev.parley.node;

import dev.parley.base.Stable;
import org.jspecify.annotations.NullMarked;

/** The node cannot start. The message is for the operator. */
@Stable
@NullMarked
public final class CannotStart extends RuntimeException {

  private static final long serialVersionUID = 1;

  public CannotStart(String message) {
    super(message);
  }

  public CannotStart(String message, Throwable cause) {
    super(message, cause);
  }
}
