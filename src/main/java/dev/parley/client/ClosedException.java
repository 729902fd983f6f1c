package dev.parley.client;

import dev.parley.base.Internal;

/** A request was not sent, because the client or its Vert.x is closed. */
@Internal
public final class ClosedException extends IllegalStateException {

  private static final long serialVersionUID = 1;

  ClosedException(Throwable cause) {
    super("the client is closed", cause);
  }
}
