package dev.parley.node.http.server;

import dev.parley.base.LateInit;
import dev.parley.base.TokenBucket;
import dev.parley.base.netty.Channels;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.AttributeKey;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The limits of one HTTP/2 connection to the node's own server. The times of single requests are
/// limited by [BodyReader] and [ResponseWriter].
public final class Http2Limits implements ConnectionActivity {

  /// The flow-control window per stream, which bounds the unread bytes of a body.
  static final int STREAM_WINDOW_BYTES = 65_535;

  private static final int CONNECTION_WINDOW_BYTES = 1024 * 1024;

  private static final int MAX_STREAMS = 100;

  /// How many streams may be cancelled in [#RESET_SECONDS] ("rapid reset").
  private static final int MAX_RESETS = 200;

  private static final int RESET_SECONDS = 30;

  /// The burst limit on PING, SETTINGS and tiny DATA frames.
  private static final int MAX_SMALL_FRAMES = 200;

  /// The limit on unsent bytes. HTTP/2 flow control covers response bodies, but not headers.
  private static final int MAX_UNSENT_BYTES = 256 * 1024;

  private static final int SMALL_FRAMES_PER_SECOND = 20;
  private static final int TINY_BYTES = 256;

  private static final AttributeKey<Http2Limits> KEY =
      AttributeKey.valueOf(Http2Limits.class, "limits");

  private final ChannelHandlerContext context;
  private final Http2ConnectionHandler codec;
  private final Object ip;
  private final long idleNanos;
  private long lastStart = System.nanoTime();
  private long lastEnd = lastStart;
  private long unsentAtCheck;
  private boolean isClosing;
  @LateInit private Future<?> check;
  @LateInit private Http2Heads heads;

  private Http2Limits(ChannelHandlerContext context, Object ip, HttpLimits limits) {
    this.context = context;
    this.codec = (Http2ConnectionHandler) context.handler();
    this.ip = ip;
    this.idleNanos = limits.idle().toNanos();
  }

  /// Sets the limits that Vert.x has options for.
  public static void announce(HttpServerOptions server) {
    server.setInitialSettings(
        new io.vertx.core.http.Http2Settings()
            .setMaxConcurrentStreams(MAX_STREAMS)
            .setInitialWindowSize(STREAM_WINDOW_BYTES)
            .setMaxHeaderListSize(HttpLimits.HEADER_BYTES + HttpLimits.URI_BYTES));
    server.setHttp2ConnectionWindowSize(CONNECTION_WINDOW_BYTES);
    server.setHttp2RstFloodMaxRstFramePerWindow(MAX_RESETS);
    server.setHttp2RstFloodWindowDuration(RESET_SECONDS);
    server.setHttp2RstFloodWindowDurationTimeUnit(TimeUnit.SECONDS);
  }

  /// Watches a connection. Call this when it is opened.
  public static Http2Limits watch(HttpConnection connection, HttpLimits limits, OpenStreams all) {
    ChannelPipeline pipeline = Channels.of(connection).pipeline();
    // Remove Netty's idle timeout: it would close a quiet event stream, and any ping would reset
    // it.
    pipeline.remove(IdleStateHandler.class);
    Http2Limits watch =
        new Http2Limits(
            pipeline.context(Http2ConnectionHandler.class),
            ClientIp.of(connection.remoteAddress()),
            limits);
    watch.start(all);
    return watch;
  }

  /// The limits of a request's connection; null on the server of an application.
  static @Nullable Http2Limits of(HttpServerRequest request) {
    return Channels.of(request.connection()).attr(KEY).get();
  }

  /// Frees the headers of a request to the node's own server, whose response may last long.
  public static void clearHeaders(HttpServerRequest request) {
    request.headers().clear();
    Http2Limits connection = of(request);
    if (connection != null) {
      connection.heads.cleared(Channels.streamId(request));
    }
  }

  private void start(OpenStreams all) {
    context.channel().attr(KEY).set(this);
    // Enforce the stream limit even if the client never acknowledges the settings.
    codec.connection().remote().maxActiveStreams(MAX_STREAMS);
    codec.connection().addListener(new Streams(all));
    forgetFirstSettings();
    heads = new Http2Heads(codec, this, all);
    codec.decoder().frameListener(heads);
    codec.decoder().frameListener(new SmallFrames());
    schedule(idleNanos);
    context.channel().closeFuture().addListener(_ -> check.cancel(false));
  }

  /// Makes Vert.x drop the client's SETTINGS, which may hold any number of unknown entries. Netty
  /// has already applied them.
  private void forgetFirstSettings() {
    try {
      codec.decoder().frameListener().onSettingsRead(context, new Http2Settings());
    } catch (Http2Exception e) {
      codec.onError(context, false, e);
    }
  }

  @Override
  public boolean isIdle() {
    return codec.connection().numActiveStreams() == 0;
  }

  @Override
  public long lastStart() {
    return lastStart;
  }

  boolean isClosing() {
    return isClosing;
  }

  Object ip() {
    return ip;
  }

  /// Resets a stream even after its response has ended, which Vert.x does not allow.
  void reset(HttpServerRequest request, Http2Error reason) {
    int stream = Channels.streamId(request);
    if (codec.connection().stream(stream) != null) {
      codec.resetStream(context, stream, reason.code(), context.newPromise());
      context.channel().flush();
    }
  }

  /// Closes the connection with all its streams, after the frames that are being read.
  void close() {
    if (!isClosing) {
      isClosing = true;
      context.executor().execute(context::close);
    }
  }

  private void schedule(long nanos) {
    check = context.executor().schedule(this::check, nanos, TimeUnit.NANOSECONDS);
  }

  /// Closes the connection if it has no requests, or if the client has stopped reading.
  private void check() {
    long unsent = context.channel().bytesBeforeWritable();
    long quiet = System.nanoTime() - lastEnd;
    if (unsentAtCheck > 0 && unsent >= unsentAtCheck && quiet >= idleNanos) {
      close();
    } else if (isIdle() && quiet >= idleNanos) {
      // Close with GOAWAY, so that the client knows which requests it may retry.
      context.channel().close();
    } else {
      unsentAtCheck = unsent;
      schedule(isIdle() ? idleNanos - quiet : idleNanos);
    }
  }

  private final class Streams extends Http2ConnectionAdapter {

    private final OpenStreams all;

    Streams(OpenStreams all) {
      this.all = all;
    }

    @Override
    public void onStreamActive(Http2Stream stream) {
      lastStart = System.nanoTime();
      if (context.channel().bytesBeforeWritable() > MAX_UNSENT_BYTES) {
        close();
      }
      if (!isClosing) {
        all.opened(Http2Limits.this);
      }
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
      lastEnd = System.nanoTime();
      heads.closed(stream);
      all.closed(Http2Limits.this);
    }
  }

  /// Limits the frames that take much more memory than their size: as a response, or in a queue.
  private final class SmallFrames extends Http2FrameListenerDecorator {

    private final TokenBucket frames =
        new TokenBucket(SMALL_FRAMES_PER_SECOND, MAX_SMALL_FRAMES, millis());
    private final Http2Connection.PropertyKey hasData = codec.connection().newKey();

    SmallFrames() {
      super(codec.decoder().frameListener());
    }

    @Override
    public void onPingRead(ChannelHandlerContext at, long data) throws Http2Exception {
      count();
      super.onPingRead(at, data);
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext at, Http2Settings settings)
        throws Http2Exception {
      count();
    }

    @Override
    public int onDataRead(
        ChannelHandlerContext at, int id, ByteBuf data, int padding, boolean isLast)
        throws Http2Exception {
      if (data.readableBytes() < TINY_BYTES && !isLast) {
        // Some clients send a short body in one frame, and its end in another.
        if (codec.connection().stream(id).setProperty(hasData, Boolean.TRUE) != null) {
          count();
        }
      }
      return super.onDataRead(at, id, data, padding, isLast);
    }

    private void count() throws Http2Exception {
      if (!frames.tryTake(millis())) {
        throw Http2Exception.connectionError(Http2Error.ENHANCE_YOUR_CALM, "too many small frames");
      }
    }

    private static long millis() {
      return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
  }
}
