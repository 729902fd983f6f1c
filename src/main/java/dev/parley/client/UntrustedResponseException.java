package dev.parley.client;

import dev.parley.base.Stable;

/** The node's response is invalid, or does not verify. */
@Stable
public final class UntrustedResponseException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public UntrustedResponseException(String detail) {
    super("the node's response cannot be trusted: " + detail);
  }
}
