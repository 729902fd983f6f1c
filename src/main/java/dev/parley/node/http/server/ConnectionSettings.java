package dev.parley.node.http.server;

import dev.parley.base.netty.Channels;
import dev.parley.node.http.request.ErrorCode;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundInvoker;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.TCPSSLOptions;
import io.vertx.core.tracing.TracingPolicy;
import java.util.concurrent.TimeUnit;

/// The settings of every connection, including those that Vert.x has no options for.
public final class ConnectionSettings {

  private static final int READ_BYTES = 16 * 1024;

  /// TCP user timeout: a client that has lost its network is disconnected after this time.
  private static final int UNACKNOWLEDGED_MS = 60_000;

  /// How many connections may wait in the kernel to be accepted.
  private static final int BACKLOG = 4_096;

  private ConnectionSettings() {}

  /// Returns the options of an HTTP server with the given limits.
  public static HttpServerOptions serverOptions(HttpLimits limits) {
    HttpServerOptions server = new HttpServerOptions();
    server.setAcceptBacklog(BACKLOG).setTcpNoDelay(true);
    // Vert.x 5.0 has this method only in the superclass.
    ((TCPSSLOptions) server).setTcpUserTimeout(UNACKNOWLEDGED_MS);
    server.setIdleTimeout((int) limits.idle().toMillis()).setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
    server.setMaxHeaderSize(HttpLimits.HEADER_BYTES).setMaxInitialLineLength(HttpLimits.URI_BYTES);
    // HttpExchange traces each request instead, without its URL.
    server.setTracingPolicy(TracingPolicy.IGNORE);
    // Disable cleartext HTTP/2 (h2c), which no browser uses.
    server.setHttp2ClearTextEnabled(false);
    // Strict thread mode saves a 5 KiB queue per connection for writes from other threads.
    server.setStrictThreadMode(true);
    // Disable WebSocket compression: its handler closes a connection that pipelines many requests.
    server.setPerMessageWebSocketCompressionSupported(false);
    server.setPerFrameWebSocketCompressionSupported(false);
    return server;
  }

  /// Configures a newly accepted channel. With TLS, call this before the handshake.
  public static void accepted(Channel channel) {
    AcceptGate.install(channel);
    limitReads(channel);
  }

  /// Limits how much a channel reads at a time.
  public static void limitReads(Channel channel) {
    // By default Netty reads up to a megabyte from one connection before the next one has a turn.
    channel
        .config()
        .setRecvByteBufAllocator(
            new AdaptiveRecvByteBufAllocator(64, 2_048, READ_BYTES).maxMessagesPerRead(1));
  }

  /// Configures a newly opened HTTP/1 connection.
  public static RequestTimeoutHandler apply(
      HttpConnection connection, HttpLimits limits, HttpMetrics metrics) {
    Channel channel = Channels.of(connection);
    if (!connection.isSsl()) {
      accepted(channel);
    }
    RequestDecoder.install(
        connection,
        new HttpDecoderConfig()
            .setMaxHeaderSize(HttpLimits.HEADER_BYTES)
            .setMaxInitialLineLength(HttpLimits.URI_BYTES));
    Channels.addBeforeVertx(channel.pipeline(), new RequestHeadValidator());
    return RequestTimeoutHandler.watch(
        channel.pipeline(),
        limits.request().toNanos(),
        () -> metrics.refused(ErrorCode.REQUEST_TIMEOUT));
  }

  /// Prepares for a long-lived response: removes the idle timeout and drops all further input from
  /// the client. The connection must be closed afterwards.
  ///
  /// @return writes bytes to the socket without passing any handler but that of TLS
  public static ChannelOutboundInvoker onlyWrite(HttpConnection connection) {
    ChannelPipeline pipeline = Channels.of(connection).pipeline();
    if (pipeline.get(IdleStateHandler.class) != null) {
      pipeline.remove(IdleStateHandler.class);
    }
    return addFirstPlain(pipeline, Dropping.INPUT);
  }

  /// Adds a handler as near to the socket as it can be and still see plain bytes.
  static ChannelHandlerContext addFirstPlain(ChannelPipeline pipeline, ChannelHandler handler) {
    ChannelHandlerContext tls = pipeline.context(SslHandler.class);
    if (tls == null) {
      pipeline.addFirst(handler);
    } else {
      pipeline.addAfter(tls.name(), null, handler);
    }
    return pipeline.context(handler);
  }

  @ChannelHandler.Sharable
  private static final class Dropping extends ChannelInboundHandlerAdapter {

    static final Dropping INPUT = new Dropping();

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ReferenceCountUtil.release(message);
    }
  }

  /// Stops or resumes reading from a client. Pausing the request is not enough: some of the data
  /// after it would still be read into memory.
  static void read(HttpConnection connection, boolean enabled) {
    Channels.of(connection).config().setAutoRead(enabled);
  }
}
