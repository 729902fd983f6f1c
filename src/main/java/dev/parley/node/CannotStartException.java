package dev.parley.node;

import dev.parley.base.ParleyException;
import dev.parley.base.Stable;
import org.jspecify.annotations.Nullable;

/// The node cannot start. The message is for the operator, and [#reason] for programs.
@Stable
public final class CannotStartException extends ParleyException {

  private static final long serialVersionUID = 1;

  /// Why a node cannot start.
  public enum Reason {
    /// A port is in use, or the process may not listen on it.
    PORT_UNAVAILABLE,
    /// Another node with the same key or data directory runs in this Vert.x or cluster.
    ALREADY_RUNNING,
    /// The data directory or its database is locked, damaged or not writable.
    STORAGE,
    /// The node's key cannot be read or created.
    NODE_KEY,
    /// The configured TLS certificate or its key cannot be used.
    CERTIFICATE,
    /// The access mode conflicts with other settings, or with the stored data.
    ACCESS,
    /// The network of the join link is unreachable, or refuses the link.
    JOIN_FAILED,
    /// The application's Vert.x is older than 5.0.7, or is not 5.x.
    VERTX_VERSION,
    /// None of the other reasons; see the cause.
    OTHER
  }

  private final Reason reason;

  public CannotStartException(Reason reason, String message) {
    this(reason, message, null);
  }

  public CannotStartException(Reason reason, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
