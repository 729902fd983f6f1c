package dev.parley.client;

import dev.parley.base.ParleyException;
import dev.parley.base.Stable;
import org.jspecify.annotations.Nullable;

/// A request was not sent, because the client or its Vert.x is closed.
@Stable
public final class ClosedException extends ParleyException {

  private static final long serialVersionUID = 1;

  public ClosedException(@Nullable Throwable cause) {
    super("the client is closed", cause);
  }
}
