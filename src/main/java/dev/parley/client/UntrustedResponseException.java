package dev.parley.client;

import dev.parley.base.ParleyException;
import dev.parley.base.Stable;
import org.jspecify.annotations.Nullable;

/** The node's response is invalid, or does not verify. */
@Stable
public final class UntrustedResponseException extends ParleyException {

  private static final long serialVersionUID = 1;

  public UntrustedResponseException(String detail) {
    this(detail, null);
  }

  public UntrustedResponseException(String detail, @Nullable Throwable cause) {
    super("the node's response cannot be trusted: " + detail, cause);
  }
}
