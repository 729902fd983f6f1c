package dev.parley.base.async;

import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import java.util.concurrent.TimeUnit;

/// When and how the HTTP clients of Vert.x close their connections.
public final class HttpClients {

  /// How long a client keeps an idle connection to a node. This is less than the node's default
  /// idle timeout, so that no request is sent on a connection that the node is closing.
  public static final int KEEP_ALIVE_SECONDS = 20;

  private static final long CLOSE_TIMEOUT_SECONDS = 2;

  private HttpClients() {}

  /// Closes a client. The future always succeeds.
  ///
  /// The future of [HttpClient#close] may never complete while a connection attempt is pending: in
  /// Vert.x 5.2, `SimpleConnectionPool` can then throw, and the exception is lost. The client's
  /// sockets are closed before that step. Call this also where Vert.x would close the client by
  /// itself, since the undeployment or `Vertx.close` would hang in the same way.
  public static Future<Void> close(HttpClient client) {
    return client.close().timeout(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS).otherwiseEmpty();
  }
}
