package dev.parley.compat.demos.client;

import io.vertx.core.Future;

/// A signaling client has connected to an L2PS server, or the reverse.
public final class WrongServerException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private WrongServerException(String message) {
    super(message);
  }

  /// Replaces a confusing error if its cause is a server of the other protocol.
  static <T> Future<T> recognize(Throwable failure, boolean signalingWanted) {
    boolean other =
        failure instanceof DemosException error && error.isOfSignaling() != signalingWanted;
    return Future.failedFuture(
        other
            ? new WrongServerException(
                signalingWanted
                    ? "this is an L2PS server; signaling has another port, usually 3005"
                    : "this is a signaling server; L2PS has another port, usually 3006")
            : failure);
  }
}
