package dev.parley.node.http.server;

import dev.parley.base.LateInit;
import dev.parley.base.netty.Channels;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.ScheduledFuture;
import io.vertx.core.http.HttpConnection;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Limits the time that a request may take to arrive, from its first byte to its last. An idle
/// timeout does not stop a client that sends one byte a second (Slowloris), and Vert.x reports a
/// request only when its head is complete. So this class watches the bytes themselves.
public final class RequestTimeoutHandler implements ConnectionActivity {

  /// The limit on pipelined requests on the HTTPS port, which no proxy protects. One read can
  /// contain hundreds, and browsers do not pipeline.
  private static final int MAX_UNANSWERED = 3;

  private final long limitNanos;
  private final Runnable onTimeout;
  @LateInit private ChannelHandlerContext bytes;
  private @Nullable ScheduledFuture<?> check;
  private long lastStart = System.nanoTime();
  private boolean receiving;
  private int unanswered;

  private RequestTimeoutHandler(long limitNanos, Runnable onTimeout) {
    this.limitNanos = limitNanos;
    this.onTimeout = onTimeout;
  }

  /// Watches a connection. Call this when it is opened.
  static RequestTimeoutHandler watch(
      ChannelPipeline pipeline, long limitNanos, Runnable onTimeout) {
    RequestTimeoutHandler watch = new RequestTimeoutHandler(limitNanos, onTimeout);
    ConnectionSettings.addFirstPlain(pipeline, watch.new Bytes());
    Channels.addBeforeVertx(pipeline, watch.new Messages());
    return watch;
  }

  /// Restarts the timeout of the request that is arriving on a connection.
  static void extend(HttpConnection connection) {
    Bytes handler = Channels.of(connection).pipeline().get(Bytes.class);
    if (handler != null) {
      handler.extend();
    }
  }

  @Override
  public boolean isIdle() {
    return !receiving && unanswered == 0;
  }

  @Override
  public long lastStart() {
    return lastStart;
  }

  private void started() {
    receiving = true;
    lastStart = System.nanoTime();
    // One timer is shared by all requests in its period; most connections never need a second one.
    if (check == null) {
      schedule(limitNanos);
    }
  }

  private void schedule(long nanos) {
    check = bytes.executor().schedule(this::check, nanos, TimeUnit.NANOSECONDS);
  }

  private void check() {
    check = null;
    if (!receiving) {
      return;
    }
    long left = lastStart + limitNanos - System.nanoTime();
    if (left > 0) {
      schedule(left);
      return;
    }
    onTimeout.run();
    bytes
        .writeAndFlush(Unpooled.wrappedBuffer(response()))
        .addListener(ChannelFutureListener.CLOSE);
  }

  static HttpError error() {
    return HttpError.because(ErrorCode.REQUEST_TIMEOUT, "the request took too long to arrive");
  }

  private static byte[] response() {
    String body = error().toJson().toString();
    return ("HTTP/1.1 408 Request Timeout\r\nconnection: close\r\nx-request-id: "
            + RequestId.create()
            + "\r\n"
            + "content-type: application/problem+json\r\ncontent-length: "
            + body.length()
            + "\r\n\r\n"
            + body)
        .getBytes(StandardCharsets.US_ASCII);
  }

  /// The handler before the decoder; it sees plain bytes.
  private final class Bytes extends ChannelInboundHandlerAdapter {

    void extend() {
      lastStart = System.nanoTime();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      bytes = context;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (!receiving) {
        started();
      }
      context.fireChannelRead(message);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
      if (check != null) {
        check.cancel(false);
      }
    }
  }

  /// The handler after the decoder; it sees requests and responses.
  private final class Messages extends ChannelDuplexHandler {

    private boolean isRefusing;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (isRefusing
          || unanswered >= MAX_UNANSWERED && context.pipeline().get(SslHandler.class) != null) {
        ReferenceCountUtil.release(message);
        isRefusing = true;
        context.close();
        return;
      }
      if (message instanceof LastHttpContent) {
        receiving = false;
        unanswered++;
      }
      context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      if (message instanceof LastHttpContent && !isContinue(message)) {
        unanswered--;
      }
      context.write(message, promise);
    }

    /// Whether a message is the interim response "100 Continue".
    private static boolean isContinue(Object message) {
      return message instanceof HttpResponse response
          && response.status().equals(HttpResponseStatus.CONTINUE);
    }
  }
}
