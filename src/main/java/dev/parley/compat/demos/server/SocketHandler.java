package dev.parley.compat.demos.server;

import io.vertx.core.Future;

/** The protocol on top of the sockets. Called on the event loop of its verticle only. */
public interface SocketHandler {

  /**
   * The progress of a message's handling.
   *
   * @param next when the following message of the socket may be handled
   * @param released when the message no longer takes up memory
   */
  record Handled(Future<?> next, Future<?> released) {

    /** The message was handled at once. */
    public static final Handled NOW = when(Future.succeededFuture());

    /** The next message waits until this one is done. */
    public static Handled when(Future<?> done) {
      return new Handled(done, done);
    }
  }

  /** A client has connected. */
  void opened(Socket socket);

  /**
   * A complete message, text or binary. The result says when the socket's next one may be handled.
   */
  Handled received(Socket socket, byte[] message);

  /** A socket has closed. Called once for each opened socket. */
  void closed(Socket socket);
}
