package dev.parley.node.sync;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.UnknownDomain;
import io.vertx.core.eventbus.ReplyException;
import org.jspecify.annotations.Nullable;

/// One request or query has failed. The stream stays usable, and other ranges may work.
final class Unavailable extends RuntimeException {

  private static final long serialVersionUID = 1;

  private Unavailable(@Nullable String message, @Nullable Throwable cause) {
    super(message, cause, false, false);
  }

  /// The failure of a read from this node's store.
  static Unavailable here(Throwable cause) {
    return new Unavailable(cause.getMessage(), cause);
  }

  /// Returns the failure of a sketch whose ranges have grown much since they were counted.
  static Unavailable changed() {
    return new Unavailable("a range has other records than were announced", null);
  }

  /// Converts a peer's error response to an exception, which is an `Unavailable` unless the peer
  /// did not understand the request.
  static RuntimeException of(SyncResponse.Error error) {
    String message = "the peer says: " + error.message().replaceAll("\\p{C}", "?");
    return switch (error.code()) {
      case SyncServer.MALFORMED -> new Libp2pException(Reason.UNSUPPORTED, message);
      case UnknownDomain.CODE -> new UnknownDomain();
      default -> new Unavailable(message, null);
    };
  }

  /// Whether this node's store caused a failure, and not the peer or the connection.
  static boolean isLocal(@Nullable Throwable failure) {
    return failure instanceof ReplyException
        || failure instanceof Unavailable && failure.getCause() != null;
  }
}
