package dev.parley.base.netty;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.WebSocketBase;
import io.vertx.core.internal.PromiseInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.http.WebSocketInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.ConnectionBase;
import java.lang.reflect.Method;
import java.nio.channels.ClosedChannelException;

/// Gives access to the Netty channels behind Vert.x connections. The public API of Vert.x cannot
/// limit reads, add a handler, or close a connection without flushing it.
public final class Channels {

  /// The name of the last handler of a pipeline, which passes messages to Vert.x.
  private static final String VERTX_HANDLER = "handler";

  /// Called by reflection, because it returns an int in Vert.x 5.0 and a long in later versions.
  private static final Method STREAM_ID = streamIdMethod();

  private Channels() {}

  private static Method streamIdMethod() {
    try {
      return HttpServerRequest.class.getMethod("streamId");
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Returns the id of a request's HTTP/2 stream.
  public static int streamId(HttpServerRequest request) {
    try {
      return ((Number) STREAM_ID.invoke(request)).intValue();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  public static Channel of(HttpConnection connection) {
    return ((ConnectionBase) connection).channel();
  }

  public static Channel of(WebSocketBase socket) {
    return ((WebSocketInternal) socket).channelHandlerContext().channel();
  }

  /// Whether a server's connection speaks HTTP/2. Vert.x 5.0 tells that only for a request.
  public static boolean isHttp2(HttpConnection connection) {
    return of(connection).pipeline().get(Http2ConnectionHandler.class) != null;
  }

  /// Returns a bootstrap for TCP connections with the transport and the name resolver of Vert.x.
  public static Bootstrap bootstrap(Vertx vertx, EventLoop loop) {
    VertxInternal owner = (VertxInternal) vertx;
    return new Bootstrap()
        .group(loop)
        .channelFactory(owner.transport().channelFactory(false))
        .resolver(owner.nameResolver().nettyAddressResolverGroup());
  }

  /// Adds a handler that gets decoded messages just before Vert.x does.
  public static void addBeforeVertx(ChannelPipeline pipeline, ChannelHandler handler) {
    pipeline.addBefore(VERTX_HANDLER, null, handler);
  }

  /// Takes the channel of an HTTP/1 connection away from Vert.x, which sees a closed connection
  /// from then on. The channel stops reading, loses all handlers above TLS, and leaves its event
  /// loop: register it with another one. The server still closes the channel when it stops.
  ///
  /// @return completes on the old event loop; fails if the connection has closed
  public static Future<Channel> detach(HttpConnection connection) {
    Channel channel = of(connection);
    Promise<Channel> detached = Promise.promise();
    channel.config().setAutoRead(false);
    // Deferred to a later event loop iteration, since the HTTP decoder is still running.
    channel
        .eventLoop()
        .execute(() -> {
          if (!channel.isActive()) {
            detached.fail(new ClosedChannelException());
            return;
          }
          removeHttp(channel.pipeline());
          channel.config().setAutoRead(false);
          channel.deregister().addListener(done -> detached.complete(channel, done.cause()));
        });
    return detached.future();
  }

  private static void removeHttp(ChannelPipeline pipeline) {
    ChannelHandlerContext tls = pipeline.context(SslHandler.class);
    (tls == null ? pipeline : tls).fireChannelInactive();
    while (pipeline.lastContext() != tls) {
      pipeline.removeLast();
    }
  }

  /// Closes a connection at once. [HttpConnection#close] waits until all is sent.
  public static void abort(HttpConnection connection) {
    ((ConnectionBase) connection).channelHandlerContext().close();
  }

  /// Closes a WebSocket at once, without the closing handshake.
  public static void abort(WebSocketBase socket) {
    ((WebSocketInternal) socket).channelHandlerContext().close();
  }

  /// Closes a socket at once. [NetSocket#close] waits until all is sent.
  public static void abort(NetSocket socket) {
    ((NetSocketInternal) socket).channelHandlerContext().close();
  }

  /// Converts a future of Netty to one whose handlers run on the context of the connection.
  public static Future<Void> onContext(HttpConnection connection, ChannelFuture future) {
    PromiseInternal<Void> promise = ((ConnectionBase) connection).context().promise();
    future.addListener(promise);
    return promise.future();
  }
}
