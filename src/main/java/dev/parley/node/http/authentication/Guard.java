package dev.parley.node.http.authentication;

import dev.parley.node.http.server.HttpCall;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// An embedding application's access control, which runs after authentication and before the node's
/// own. It sees calls and records as the node has parsed and verified them, so the two cannot
/// disagree about who has signed what.
public interface Guard extends AccessControl {

  /// Passes everything. It applies to the node's own ports, and to a plainly mounted router.
  Guard NONE =
      new Guard() {
        @Override
        public void enter(AuthenticatedCall call, Runnable handler) {
          handler.run();
        }

        @Override
        public Future<Predicate<SignedRecord>> mayReupload(
            AuthenticatedCall call, List<SignedRecord> records) {
          return Future.succeededFuture(_ -> true);
        }
      };

  /// Returns the guard that was attached to a call's request.
  static Guard of(HttpCall call) {
    return call.routing().get(Guard.class.getName(), NONE);
  }

  /// Makes the node's router apply this guard to a request, and passes the request on.
  default void attachTo(RoutingContext routing) {
    routing.put(Guard.class.getName(), this).next();
  }

  /// Returns how long an event stream may stay open before its client must pass this guard again;
  /// null for no limit.
  default @Nullable Duration streamLifetime() {
    return null;
  }

  /// Returns a test for which of these verified records the caller may re-upload.
  Future<Predicate<SignedRecord>> mayReupload(AuthenticatedCall call, List<SignedRecord> records);
}
