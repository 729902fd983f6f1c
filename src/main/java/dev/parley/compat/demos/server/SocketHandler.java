package dev.parley.compat.demos.server;

import io.vertx.core.Future;

/// The application protocol of a WebSocket server. Called only on its verticle's event loop.
public interface SocketHandler {

  /// The progress of a message's handling.
  ///
  /// @param next when the following message of the socket may be handled
  /// @param released when the message no longer takes up memory
  record Handled(Future<?> next, Future<?> released) {

    /// The result for a message that was handled synchronously.
    public static final Handled NOW = when(Future.succeededFuture());

    /// Returns a result that holds the socket's next message until the future completes.
    public static Handled when(Future<?> done) {
      return new Handled(done, done);
    }
  }

  void opened(Socket socket);

  /// Handles a complete text or binary message. The result controls when the socket's next one is
  /// handled.
  Handled received(Socket socket, byte[] message);

  /// A socket has closed. Called once for each opened socket.
  void closed(Socket socket);
}
