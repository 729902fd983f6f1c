package dev.parley.node.http.server;

import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RequestBody;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads request bodies up to a size limit. [RequestTimeoutHandler] limits how long a body may
/// take, and [MemoryBudget] how many may arrive at once.
public final class BodyReader {

  static final String BINARY = "application/octet-stream";

  /// Each time this many bytes have arrived, it counts as progress of the sender.
  private static final int PROGRESS_BYTES = 16 * 1024;

  /// The body limit for a re-upload, which fits the largest message even if fully JSON-escaped.
  private static final int MAX_REUPLOAD_BYTES = 512 * 1024;

  private final Vertx vertx;
  private final long timeoutMs;

  BodyReader(Vertx vertx, HttpLimits limits) {
    this.vertx = vertx;
    this.timeoutMs = limits.request().toMillis();
  }

  /// Returns an endpoint's body limit. The longest piece list has the size of a piece.
  private int maxBytes(Endpoint endpoint) {
    if (endpoint == Endpoint.REUPLOAD) {
      return MAX_REUPLOAD_BYTES;
    }
    return endpoint.acceptsBytes() ? Pieces.PIECE_BYTES : HttpLimits.BODY_BYTES;
  }

  /// The declared length of the body, or the limit if it comes in chunks.
  long expectedLength(HttpServerRequest request, Endpoint endpoint) {
    long declared = declaredLength(request);
    // HTTP/2 needs no header to send a body of unknown length.
    return declared == 0 && (hasBody(request) || !isHttp1(request)) ? maxBytes(endpoint) : declared;
  }

  static boolean isHttp1(HttpServerRequest request) {
    return request.version() == HttpVersion.HTTP_1_1 || request.version() == HttpVersion.HTTP_1_0;
  }

  /// The declared length of the body, 0 if none is declared.
  static long declaredLength(HttpServerRequest request) {
    String length = request.headers().get(HttpHeaders.CONTENT_LENGTH);
    if (length == null) {
      return 0;
    }
    try {
      return Long.parseLong(length);
    } catch (NumberFormatException beyondLong) {
      return Long.MAX_VALUE;
    }
  }

  public static boolean hasBody(HttpServerRequest request) {
    return declaredLength(request) > 0 || request.headers().contains(HttpHeaders.TRANSFER_ENCODING);
  }

  /// Throws unless the body is declared to have the endpoint's type, and is within its limit.
  void requireAcceptable(HttpServerRequest request, Endpoint endpoint) {
    String type = request.headers().get(HttpHeaders.CONTENT_TYPE);
    if (endpoint.acceptsBytes() ? !BINARY.equalsIgnoreCase(type) : !isJson(type)) {
      String expected = endpoint.acceptsBytes() ? BINARY : "application/json";
      throw HttpError.because(ErrorCode.UNSUPPORTED_MEDIA_TYPE, "Content-Type must be " + expected);
    }
    if (declaredLength(request) > maxBytes(endpoint)) {
      throw tooLarge(maxBytes(endpoint));
    }
  }

  /// Reads the body of a request, and passes it on when it is complete.
  void read(HttpExchange exchange, Endpoint endpoint, Consumer<byte[]> whenComplete) {
    HttpServerRequest request = exchange.request();
    if (exchange.isMounted() && request.isEnded()) {
      whenComplete.accept(
          readByApplication(exchange.routed().routing().body(), maxBytes(endpoint)));
      return;
    }
    if ("100-continue".equalsIgnoreCase(request.headers().get(HttpHeaders.EXPECT))) {
      exchange.response().writeContinue();
    }
    exchange
        .memory()
        .startTransfer(() ->
            exchange.fail(
                HttpError.because(
                    ErrorCode.OVERLOADED,
                    "the upload is too slow while other requests wait for memory")));
    Body body = new Body(exchange, endpoint, whenComplete);
    request.handler(body::add);
    request.endHandler(_ -> body.complete());
    request.exceptionHandler(_ -> exchange.abandon());
    if (!exchange.ownsConnection()) {
      // Time the body here, since this connection has no RequestTimeoutHandler.
      body.startTimer();
      exchange.onClose(body::cancelTimer);
    }
  }

  /// The body that a `BodyHandler` of the application has read.
  private static byte[] readByApplication(RequestBody body, int maxBytes) {
    if (!body.available()) {
      throw lost();
    }
    if (body.length() > maxBytes) {
      throw tooLarge(maxBytes);
    }
    return body.buffer() == null ? new byte[0] : body.buffer().getBytes();
  }

  private static HttpError lost() {
    return HttpError.because(
        ErrorCode.INTERNAL,
        "the body arrived before the application passed the request to the node: its handlers"
            + " must pause the request while they wait, or come after a BodyHandler");
  }

  private static HttpError tooLarge(int maxBytes) {
    return HttpError.because(ErrorCode.TOO_LARGE, "a body may have at most " + maxBytes + " bytes");
  }

  private static boolean isJson(@Nullable String contentType) {
    if (contentType == null) {
      return false;
    }
    if (contentType.equals("application/json")) {
      return true;
    }
    String[] parts = contentType.toLowerCase(Locale.ROOT).replaceAll("[ \t\"]", "").split(";");
    // JSON has no media type parameters, so ignore all of them except a wrong charset.
    return parts.length > 0
        && parts[0].equals("application/json")
        && Stream.of(parts).noneMatch(part -> part.matches("charset=(?!utf-?8$).*"));
  }

  private final class Body {

    private final HttpExchange exchange;
    private final Consumer<byte[]> whenComplete;
    private final int maxBytes;

    /// The buffer for a binary body; null for JSON.
    private byte @Nullable [] binary;

    private long timer = -1;
    private @Nullable Buffer content;
    private int size;
    private int chunks;
    private int progress;
    private boolean isComplete;

    Body(HttpExchange exchange, Endpoint endpoint, Consumer<byte[]> whenComplete) {
      this.exchange = exchange;
      this.whenComplete = whenComplete;
      if (endpoint.acceptsBytes()) {
        maxBytes = (int) expectedLength(exchange.request(), endpoint);
        binary = new byte[maxBytes];
      } else {
        maxBytes = maxBytes(endpoint);
      }
    }

    void startTimer() {
      timer = vertx.setTimer(timeoutMs, _ -> expire());
    }

    void cancelTimer() {
      vertx.cancelTimer(timer);
    }

    /// Restarts the request timeout on progress, since a piece takes long over a slow connection.
    private void extendTime() {
      if (exchange.ownsConnection()) {
        RequestTimeoutHandler.extend(exchange.request().connection());
      } else if (vertx.cancelTimer(timer)) {
        startTimer();
      }
    }

    void add(Buffer chunk) {
      if (exchange.hasEnded()) {
        return;
      }
      if (size + chunk.length() > maxBytes) {
        content = null;
        binary = null;
        exchange.fail(tooLarge(maxBytes));
        return;
      }
      size += chunk.length();
      if (size - progress >= PROGRESS_BYTES) {
        progress = size;
        exchange.memory().progress();
        if (binary != null) {
          extendTime();
        }
      }
      if (binary != null) {
        chunk.getBytes(binary, size - chunk.length());
      } else if (content == null) {
        // Most bodies come in one chunk, which is not copied.
        content = chunk;
      } else {
        content = chunks++ == 0 ? Buffer.buffer().appendBuffer(content) : content;
        content.appendBuffer(chunk);
      }
    }

    void expire() {
      if (!isComplete) {
        content = null;
        binary = null;
        exchange.fail(RequestTimeoutHandler.error());
      }
    }

    void complete() {
      isComplete = true;
      if (exchange.isMounted() && size < declaredLength(exchange.request())) {
        exchange.fail(lost());
      } else if (!exchange.hasEnded()) {
        exchange.memory().endTransfer();
        byte[] complete = bytes();
        content = null;
        binary = null;
        whenComplete.accept(complete);
      }
    }

    private byte[] bytes() {
      if (binary != null) {
        return size == binary.length ? binary : Arrays.copyOf(binary, size);
      }
      return content == null ? new byte[0] : content.getBytes();
    }
  }
}
