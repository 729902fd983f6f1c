package dev.parley.client;

import dev.parley.base.ParleyException;
import dev.parley.base.Stable;
import dev.parley.protocol.Hash;
import org.jspecify.annotations.Nullable;

/// The node's response is invalid, does not verify, or has an op that cannot be applied.
@Stable
public final class UntrustedResponseException extends ParleyException {

  private static final long serialVersionUID = 1;

  public UntrustedResponseException(String detail) {
    this(detail, null);
  }

  public UntrustedResponseException(String detail, @Nullable Throwable cause) {
    super("the node's response cannot be trusted: " + detail, cause);
  }

  /// Creates the exception for a group with an op that this device cannot apply or store.
  public UntrustedResponseException(Hash group, Throwable cause) {
    super(
        "this device cannot apply a change to the group "
            + group
            + ", and sends nothing there until it can",
        cause);
  }
}
