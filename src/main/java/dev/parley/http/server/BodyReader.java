package dev.parley.http.server;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RequestBody;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads request bodies up to a size limit. {@link RequestTimeoutHandler} limits how long a body may
 * take, and {@link MemoryBudget} how many may arrive at once.
 */
public final class BodyReader {

  /** Each time this many bytes have arrived, it counts as progress of the sender. */
  private static final int PROGRESS_BYTES = 16 * 1024;

  private final Vertx vertx;
  private final int maxBytes;
  private final long timeoutMs;

  BodyReader(Vertx vertx, HttpLimits limits) {
    this.vertx = vertx;
    this.maxBytes = limits.bodyBytes();
    this.timeoutMs = limits.request().toMillis();
  }

  /** The declared length of the body, or the limit if it comes in chunks. */
  long expectedLength(HttpServerRequest request) {
    long declared = declaredLength(request);
    // HTTP/2 needs no header to send a body of unknown length.
    return declared == 0 && (hasBody(request) || !isHttp1(request)) ? maxBytes : declared;
  }

  static boolean isHttp1(HttpServerRequest request) {
    return request.version() == HttpVersion.HTTP_1_1 || request.version() == HttpVersion.HTTP_1_0;
  }

  /** The declared length of the body, 0 if none is declared. */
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

  /** Throws unless the body is declared to be JSON and within the limit. */
  void requireAcceptable(HttpServerRequest request) {
    if (!isJson(request.headers().get(HttpHeaders.CONTENT_TYPE))) {
      throw HttpError.because(
          ErrorCode.UNSUPPORTED_MEDIA_TYPE, "Content-Type must be application/json");
    }
    if (declaredLength(request) > maxBytes) {
      throw tooLarge();
    }
  }

  /** Reads the body of a request, and passes it on when it is complete. */
  void read(HttpExchange exchange, Consumer<byte[]> whenComplete) {
    HttpServerRequest request = exchange.request();
    if (exchange.isMounted() && request.isEnded()) {
      whenComplete.accept(readByApplication(exchange.routed().routing().body()));
      return;
    }
    if ("100-continue".equalsIgnoreCase(request.headers().get(HttpHeaders.EXPECT))) {
      exchange.response().writeContinue();
    }
    exchange
        .memory()
        .startTransfer(
            () ->
                exchange.fail(
                    HttpError.because(
                        ErrorCode.OVERLOADED, "others wait for memory: send faster")));
    Body body = new Body(exchange, whenComplete);
    request.handler(body::add);
    request.endHandler(end -> body.complete());
    request.exceptionHandler(gone -> exchange.abandon());
    if (!exchange.ownsConnection()) {
      // Such a connection has no RequestTimeoutHandler.
      long timer = vertx.setTimer(timeoutMs, late -> body.expire());
      exchange.onClose(() -> vertx.cancelTimer(timer));
    }
  }

  /** The body that a {@code BodyHandler} of the application has read. */
  private byte[] readByApplication(RequestBody body) {
    if (!body.available()) {
      throw lost();
    }
    if (body.length() > maxBytes) {
      throw tooLarge();
    }
    return body.buffer() == null ? new byte[0] : body.buffer().getBytes();
  }

  private static HttpError lost() {
    return HttpError.because(
        ErrorCode.INTERNAL,
        "the body arrived before the application passed the request to the node: its handlers"
            + " must pause the request while they wait, or come after a BodyHandler");
  }

  private HttpError tooLarge() {
    return HttpError.because(ErrorCode.TOO_LARGE, "a body may have at most " + maxBytes + " bytes");
  }

  private static boolean isJson(String contentType) {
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
    private Buffer content;
    private int size;
    private int chunks;
    private int progress;
    private boolean isComplete;

    Body(HttpExchange exchange, Consumer<byte[]> whenComplete) {
      this.exchange = exchange;
      this.whenComplete = whenComplete;
    }

    void add(Buffer chunk) {
      if (exchange.hasEnded()) {
        return;
      }
      if (size + chunk.length() > maxBytes) {
        content = null;
        exchange.fail(tooLarge());
        return;
      }
      size += chunk.length();
      if (size - progress >= PROGRESS_BYTES) {
        progress = size;
        exchange.memory().progress();
      }
      if (content == null) {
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
        exchange.fail(RequestTimeoutHandler.error());
      }
    }

    void complete() {
      isComplete = true;
      if (exchange.isMounted() && size < declaredLength(exchange.request())) {
        exchange.fail(lost());
      } else if (!exchange.hasEnded()) {
        exchange.memory().endTransfer();
        byte[] complete = content == null ? new byte[0] : content.getBytes();
        content = null;
        whenComplete.accept(complete);
      }
    }
  }
}
