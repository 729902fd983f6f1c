package dev.parley.node.http.events;

import dev.parley.base.netty.Channels;
import dev.parley.node.http.server.ConnectionSettings;
import dev.parley.node.http.server.Http2Limits;
import dev.parley.node.http.server.HttpExchange;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundInvoker;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A long-lived streamed response, with backpressure.
final class StreamedResponse {

  /// Long texts are written in pieces, so that the progress of a slow client can be seen.
  private static final int PIECE_BYTES = 16 * 1024;

  private final HttpExchange exchange;
  private final LongConsumer unsentBytes;
  private final Runnable onProgress;
  private @Nullable ChannelOutboundInvoker socket;
  private boolean chunked;
  private boolean begun;
  private int unsent;
  private int quietTicks;
  private int stalledTicks;

  /// @param unsentBytes called with the size of a piece that could not be sent at once, and with
  ///   the negative size when it has been sent
  /// @param onProgress run when the client has received a part of the unsent data
  StreamedResponse(HttpExchange exchange, LongConsumer unsentBytes, Runnable onProgress) {
    this.exchange = exchange;
    this.unsentBytes = unsentBytes;
    this.onProgress = onProgress;
  }

  /// Whether the response has started, so that an error status can no longer be sent.
  boolean hasBegun() {
    return begun;
  }

  /// Begins the response, whose headers are set.
  void begin() {
    begun = true;
    exchange.begin(200);
    if (exchange.isMounted()) {
      return;
    }
    // Free the request headers, which would pin up to 8 KiB for the stream's lifetime.
    Http2Limits.clearHeaders(exchange.request());
    if (exchange.ownsConnection()) {
      // Send "Connection: close", or a proxy would reuse the connection while it is being closed.
      exchange.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
      socket = ConnectionSettings.onlyWrite(exchange.request().connection());
      chunked = exchange.response().isChunked();
    }
  }

  /// Whether all written data has been sent to the client.
  boolean isFlushed() {
    return unsent == 0;
  }

  void write(Buffer text) {
    quietTicks = 0;
    for (int start = 0; start < text.length(); start += PIECE_BYTES) {
      Buffer piece = text.slice(start, Math.min(text.length(), start + PIECE_BYTES));
      Future<Void> sent = exchange.response().write(piece);
      if (!sent.isComplete()) {
        await(sent, piece.length());
      }
    }
  }

  /// Writes straight to the socket, past Vert.x and the HTTP encoder. The head must have been sent,
  /// and [#isFlushed] must be true, or this would overtake earlier data. With HTTP/2, and on the
  /// server of an application, it is a normal write.
  void write(SharedChunk chunk) {
    if (socket == null) {
      write(chunk.text());
      return;
    }
    quietTicks = 0;
    ByteBuf bytes = chunk.bytes(chunked);
    for (int start = 0; start < bytes.readableBytes(); start += PIECE_BYTES) {
      int length = Math.min(PIECE_BYTES, bytes.readableBytes() - start);
      ChannelFuture sent = socket.writeAndFlush(bytes.slice(start, length).retain());
      if (!sent.isDone()) {
        await(Channels.onContext(exchange.request().connection(), sent), length);
      }
    }
  }

  private void await(Future<Void> sent, int bytes) {
    unsent++;
    unsentBytes.accept(bytes);
    sent.onComplete(_ -> taken(bytes));
  }

  private void taken(int bytes) {
    unsent--;
    stalledTicks = 0;
    unsentBytes.accept(-bytes);
    onProgress.run();
  }

  /// Counts a tick, and returns whether nothing was written for this many ticks.
  boolean isQuiet(int ticks) {
    return begun && isFlushed() && ++quietTicks >= ticks;
  }

  /// Counts a tick, and returns whether the client has received nothing for this many ticks.
  boolean isStalled(int ticks) {
    return !isFlushed() && ++stalledTicks >= ticks;
  }

  /// Ends the response. Also closes the connection if its input was dropped.
  ///
  /// @param timeoutMs how long the client may take to receive the last data
  void end(Buffer last, Vertx vertx, long timeoutMs) {
    Future<Void> sent = exchange.endStream(last);
    if (!sent.isComplete()) {
      long timer = vertx.setTimer(timeoutMs, _ -> exchange.abort());
      sent.onComplete(_ -> vertx.cancelTimer(timer));
    }
    if (socket != null) {
      sent.onComplete(_ -> exchange.request().connection().close());
    }
  }
}
