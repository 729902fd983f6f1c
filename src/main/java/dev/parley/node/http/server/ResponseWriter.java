package dev.parley.node.http.server;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.base.netty.Channels;
import io.netty.handler.codec.http2.Http2Error;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/// Writes every response of one event loop, with the headers that all of them have. Closes the
/// connection if a long request body is still arriving.
public final class ResponseWriter {

  private static final CharSequence CLOSE = HttpHeaders.createOptimized("close");
  private static final CharSequence NO_SNIFF_NAME =
      HttpHeaders.createOptimized("x-content-type-options");
  private static final CharSequence NO_SNIFF = HttpHeaders.createOptimized("nosniff");

  /// Repeats `Date`, which a proxy may replace. Clients correct their clocks by it.
  private static final CharSequence OWN_DATE = HttpHeaders.createOptimized("x-date");

  private static final CharSequence REFERRER_NAME = HttpHeaders.createOptimized("referrer-policy");
  private static final CharSequence NO_REFERRER = HttpHeaders.createOptimized("no-referrer");
  private static final CharSequence POLICY_NAME =
      HttpHeaders.createOptimized("content-security-policy");

  /// The default policy: no response can access the web client's storage, even if run as a page.
  private static final CharSequence SANDBOX = HttpHeaders.createOptimized("sandbox");

  /// Long responses are sent in pieces: the network stack copies what it sends, so a slow client
  /// costs one piece and not the whole response.
  private static final int PIECE_BYTES = 64 * 1024;

  /// How long an unwanted body is read and dropped, so that its sender gets to see the response.
  private static final long LINGER_MS = 1_000;

  private static final int LINGER_BYTES = 1024 * 1024;

  private final Vertx vertx;
  private final Cors cors;
  private final long idleMs;
  private final InstantSource clock;
  private final ResponseCompressor compressor;
  private long dateSecond = -1;
  @LateInit private CharSequence date;

  public ResponseWriter(Vertx vertx, Cors cors, HttpLimits limits, InstantSource clock) {
    this.vertx = vertx;
    this.cors = cors;
    this.idleMs = limits.idle().toMillis();
    this.clock = clock;
    this.compressor = new ResponseCompressor(vertx, System::nanoTime);
  }

  ResponseCompressor compressor() {
    return compressor;
  }

  /// Responds to a request.
  ///
  /// @param memory released when the client has received the response
  void write(
      HttpServerRequest request,
      int status,
      @Nullable Buffer content,
      MemoryBudget.@Nullable Lease memory) {
    HttpServerResponse response = request.response();
    if (response.ended() || response.closed()) {
      release(memory);
      return;
    }
    putHead(request, status);
    if (mustClose(request)) {
      response.putHeader(HttpHeaders.CONNECTION, CLOSE);
      send(request, content, memory);
      closeLater(request);
      return;
    }
    send(request, content, memory);
    if (isOwnHttp2(request)) {
      // Free the headers, or a client that never reads could pin 12 KiB per stream.
      Http2Limits.clearHeaders(request);
    }
  }

  private static boolean isOwnHttp2(HttpServerRequest request) {
    return request.version() == HttpVersion.HTTP_2 && Http2Limits.of(request) != null;
  }

  /// Prepares a response of unknown length. Its first write sends the head.
  void begin(HttpServerRequest request, int status) {
    putHead(request, status);
    request.response().setChunked(true);
  }

  private void putHead(HttpServerRequest request, int status) {
    HttpServerResponse response = request.response();
    CharSequence date = date();
    response.setStatusCode(status).putHeader(HttpHeaders.DATE, date).putHeader(OWN_DATE, date);
    response.putHeader(NO_SNIFF_NAME, NO_SNIFF).putHeader(REFERRER_NAME, NO_REFERRER);
    if (!response.headers().contains(POLICY_NAME)) {
      response.putHeader(POLICY_NAME, SANDBOX);
    }
    cors.allow(request, response);
  }

  private void send(
      HttpServerRequest request, @Nullable Buffer content, MemoryBudget.@Nullable Lease memory) {
    HttpServerResponse response = request.response();
    Future<Void> sent;
    if (content == null) {
      sent = response.end();
    } else if (HttpMethod.HEAD.equals(request.method())) {
      response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(content.length()));
      sent = response.end();
    } else {
      if (memory != null) {
        memory.resize(content.length());
        memory.startTransfer(() -> abort(request));
      }
      if (content.length() > PIECE_BYTES) {
        response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(content.length()));
        sendFrom(0, request, content, memory);
        return;
      }
      sent = end(request, content);
    }
    finish(request, sent, memory);
  }

  private void finish(
      HttpServerRequest request, Future<Void> sent, MemoryBudget.@Nullable Lease memory) {
    if (memory != null) {
      sent.onComplete(_ -> memory.release());
    }
    if (isOwnHttp2(request)) {
      inTime(request, sent).onSuccess(_ -> endUnfinished(request));
    }
  }

  /// Resets an HTTP/2 stream whose client stops reading. With HTTP/1, the idle timeout does that.
  private Future<Void> inTime(HttpServerRequest request, Future<Void> sent) {
    if (!sent.isComplete() && isOwnHttp2(request)) {
      long timer = vertx.setTimer(idleMs, _ -> abort(request));
      sent.onComplete(_ -> vertx.cancelTimer(timer));
    }
    return sent;
  }

  /// Tells a client that has its response to stop sending its request (RFC 9113, section 8.1).
  private void endUnfinished(HttpServerRequest request) {
    if (!request.isEnded() && !request.response().closed()) {
      Http2Limits connection = Http2Limits.of(request);
      long timer =
          vertx.setTimer(
              LINGER_MS, _ -> requireNonNull(connection).reset(request, Http2Error.NO_ERROR));
      request.endHandler(_ -> vertx.cancelTimer(timer));
    }
  }

  /// Ends a response in such a way that [#abort] works until all of it is sent.
  static Future<Void> end(HttpServerRequest request, Buffer last) {
    HttpServerResponse response = request.response();
    if (BodyReader.isHttp1(request) || isOwnHttp2(request)) {
      return response.end(last);
    }
    if (!response.headWritten()) {
      response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(last.length()));
    }
    // Write before ending, since Vert.x cannot reset an HTTP/2 stream after end().
    return response.write(last).compose(_ -> response.end());
  }

  /// Aborts a response, and discards its unsent data. With HTTP/1, this closes the connection.
  static void abort(HttpServerRequest request) {
    if (BodyReader.isHttp1(request)) {
      Channels.abort(request.connection());
    } else if (isOwnHttp2(request)) {
      requireNonNull(Http2Limits.of(request)).reset(request, Http2Error.CANCEL);
    } else {
      request.response().reset(Http2Error.CANCEL.code());
    }
  }

  private void sendFrom(
      int start, HttpServerRequest request, Buffer content, MemoryBudget.@Nullable Lease memory) {
    int end = start + PIECE_BYTES;
    if (end >= content.length()) {
      finish(request, end(request, content.slice(start, content.length())), memory);
      return;
    }
    inTime(request, request.response().write(content.slice(start, end)))
        .onComplete(taken -> {
          if (taken.failed()) {
            release(memory);
            return;
          }
          if (memory != null) {
            memory.progress();
          }
          sendFrom(end, request, content, memory);
        });
  }

  private static void release(MemoryBudget.@Nullable Lease memory) {
    if (memory != null) {
      memory.release();
    }
  }

  /// Whether the unread rest of the body is too long to drain just to keep the connection.
  private boolean mustClose(HttpServerRequest request) {
    if (request.isEnded() || !BodyReader.isHttp1(request)) {
      return false;
    }
    return request.headers().contains(HttpHeaders.TRANSFER_ENCODING)
        || BodyReader.declaredLength(request) > HttpLimits.BODY_BYTES;
  }

  private void closeLater(HttpServerRequest request) {
    HttpConnection connection = request.connection();
    int[] dropped = new int[1];
    request.handler(chunk -> {
      dropped[0] += chunk.length();
      if (dropped[0] > LINGER_BYTES) {
        connection.close();
      }
    });
    request.exceptionHandler(_ -> {});
    vertx.setTimer(LINGER_MS, _ -> connection.close());
  }

  private CharSequence date() {
    long second = clock.millis() / 1_000;
    if (second != dateSecond) {
      dateSecond = second;
      date =
          HttpHeaders.createOptimized(
              DateTimeFormatter.RFC_1123_DATE_TIME.format(
                  Instant.ofEpochSecond(second).atOffset(ZoneOffset.UTC)));
    }
    return date;
  }
}
