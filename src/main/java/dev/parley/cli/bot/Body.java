package dev.parley.cli.bot;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Utf8;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.Locale;

/// A request body, buffered in memory so that a bot's files never reach the disk unencrypted.
/// Confined to the event loop until it is complete.
final class Body {

  /// The size limit of a request body without files.
  static final int MAX_TEXT_BYTES = 1_000_000;

  static final int MAX_FILE_BYTES = 20_000_000;

  /// The total size limit of all request bodies that are buffered at one time.
  static final int MAX_HELD_BYTES = 32_000_000;

  record File(String name, Buffer content) {}

  private final HttpServerRequest request;
  private final Budget room;
  private final String caller;
  private final Buffer content = Buffer.buffer();
  private final Promise<Body> complete = Promise.promise();
  private int bytes;

  /// @param room the shared budget of buffered bytes
  /// @param caller the caller's key in that budget
  Body(HttpServerRequest request, Budget room, String caller) {
    this.caller = caller;
    this.request = request;
    this.room = room;
  }

  boolean hasType(String mediaType) {
    String given = request.getHeader(HttpHeaders.CONTENT_TYPE);
    return given != null && given.toLowerCase(Locale.ROOT).startsWith(mediaType);
  }

  boolean isMultipart() {
    return hasType("multipart/form-data");
  }

  Future<Body> read() {
    if (request.isEnded()) {
      return Future.succeededFuture(this);
    } else if (request.response().closed()) {
      return Future.failedFuture(CallRefused.badRequest("the connection is closed"));
    } else if (isMultipart() && !caller.equals(Budget.TOKEN)) {
      return Future.failedFuture(
          new CallRefused(415, "a webhook takes JSON or plain text, and no files"));
    }
    request
        .handler(this::add)
        .exceptionHandler(
            _ -> refuse(CallRefused.badRequest("the body is malformed or incomplete")))
        .endHandler(_ -> complete.tryComplete(this))
        .resume();
    return complete.future();
  }

  private void add(Buffer piece) {
    int limit = isMultipart() ? MAX_FILE_BYTES + MAX_TEXT_BYTES : MAX_TEXT_BYTES;
    if (complete.future().isComplete()) {
      return;
    } else if (bytes + piece.length() > limit) {
      refuse(tooLarge());
    } else if (!room.tryTake(caller, piece.length())) {
      refuse(new CallRefused(429, "too many bytes arrive at the same time"));
    } else {
      bytes += piece.length();
      content.appendBuffer(piece);
    }
  }

  static CallRefused tooLarge() {
    return new CallRefused(
        413,
        String.format(
            Locale.ROOT,
            "a file may have %d bytes, and a body without a file %d",
            MAX_FILE_BYTES,
            MAX_TEXT_BYTES));
  }

  private void refuse(CallRefused refusal) {
    complete.tryFail(refusal);
  }

  MultipartForm form() {
    return MultipartForm.parse(
        requireNonNull(request.getHeader(HttpHeaders.CONTENT_TYPE)), content);
  }

  String text() {
    return Utf8.decode(content.getBytes(), 0, content.length(), "body");
  }

  /// Returns this body's bytes to the shared memory budget.
  void release() {
    room.release(caller, bytes);
    bytes = 0;
  }
}
