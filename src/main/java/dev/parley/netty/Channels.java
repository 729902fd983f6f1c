package dev.parley.netty;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelPipeline;
import io.vertx.core.Future;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.WebSocketBase;
import io.vertx.core.internal.PromiseInternal;
import io.vertx.core.internal.http.WebSocketInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.ConnectionBase;

/** The Netty channels of the connections of Vert.x. */
public final class Channels {

  /** The name of the last handler of a pipeline, which passes messages to Vert.x. */
  private static final String VERTX_HANDLER = "handler";

  private Channels() {}

  public static Channel of(HttpConnection connection) {
    return ((ConnectionBase) connection).channel();
  }

  public static Channel of(WebSocketBase socket) {
    return ((WebSocketInternal) socket).channelHandlerContext().channel();
  }

  /** Adds a handler that gets decoded messages just before Vert.x does. */
  public static void addBeforeVertx(ChannelPipeline pipeline, ChannelHandler handler) {
    pipeline.addBefore(VERTX_HANDLER, null, handler);
  }

  /** Closes a connection at once. {@link HttpConnection#close} waits until all is sent. */
  public static void abort(HttpConnection connection) {
    ((ConnectionBase) connection).channelHandlerContext().close();
  }

  /** Closes a WebSocket at once, without the closing handshake. */
  public static void abort(WebSocketBase socket) {
    ((WebSocketInternal) socket).channelHandlerContext().close();
  }

  /** Closes a socket at once. {@link NetSocket#close} waits until all is sent. */
  public static void abort(NetSocket socket) {
    ((NetSocketInternal) socket).channelHandlerContext().close();
  }

  /** Converts a future of Netty to one whose handlers run on the context of the connection. */
  public static Future<Void> onContext(HttpConnection connection, ChannelFuture future) {
    PromiseInternal<Void> promise = ((ConnectionBase) connection).context().promise();
    future.addListener(promise);
    return promise.future();
  }
}
