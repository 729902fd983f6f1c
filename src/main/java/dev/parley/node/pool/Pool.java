package dev.parley.node.pool;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.UnaryOperator;

/// The other nodes that have the same pool secret. They share the state that is no record, and that
/// the rest of the network must not see. Thread-safe.
public interface Pool {

  /// The no-op pool of a node that shares no state.
  Pool NONE =
      new Pool() {
        @Override
        public void serve(Topic topic, UnaryOperator<JsonObject> answer, Runnable onJoin) {}

        @Override
        public Future<List<JsonObject>> broadcast(Topic topic, JsonObject request) {
          return Future.succeededFuture(List.of());
        }
      };

  /// The subject of a pool request. The constant names are on the wire.
  enum Topic {
    MAILBOX,
    SUBSCRIPTIONS,
    NOTIFICATION
  }

  /// Handles the requests of a topic. Both functions may run on any event loop.
  ///
  /// @param onJoin called when a node is reached that may have missed requests
  void serve(Topic topic, UnaryOperator<JsonObject> answer, Runnable onJoin);

  /// Broadcasts a request to the connected pool nodes, and collects the responses that arrive in
  /// time. The future completes on the caller's context, and never fails.
  Future<List<JsonObject>> broadcast(Topic topic, JsonObject request);
}
