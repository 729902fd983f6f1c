package dev.parley.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import java.util.function.LongConsumer;

/** A response that is written bit by bit for as long as the client likes, at the client's pace. */
final class LongResponse {

  /** Long texts are written in pieces, so that a slow client is seen to make progress. */
  private static final int PIECE_BYTES = 16 * 1024;

  private final HttpExchange exchange;
  private final LongConsumer unsentBytes;
  private final Runnable onProgress;
  private boolean begun;
  private int unsent;
  private int quietTicks;
  private int stalledTicks;

  /**
   * @param unsentBytes told when the client has not taken so many bytes at once, and the negative
   *     number when it has
   * @param onProgress run when the client has taken a part of what was unsent
   */
  LongResponse(HttpExchange exchange, LongConsumer unsentBytes, Runnable onProgress) {
    this.exchange = exchange;
    this.unsentBytes = unsentBytes;
    this.onProgress = onProgress;
  }

  /** Whether there is a response already, so that it is too late for an error. */
  boolean hasBegun() {
    return begun;
  }

  /** Begins the response, whose headers are set. */
  void begin() {
    begun = true;
    exchange.begin(200);
    // They would take memory for as long as the response lasts, 8 KiB if the client likes.
    exchange.request().headers().clear();
    ConnectionSettings.onlyWrite(exchange.request().connection());
  }

  /** Whether the client has taken all that was written. */
  boolean isTaken() {
    return unsent == 0;
  }

  void write(Buffer text) {
    quietTicks = 0;
    for (int start = 0; start < text.length(); start += PIECE_BYTES) {
      Buffer piece = text.slice(start, Math.min(text.length(), start + PIECE_BYTES));
      Future<Void> sent = exchange.response().write(piece);
      if (!sent.isComplete()) {
        unsent++;
        unsentBytes.accept(piece.length());
        sent.onComplete(done -> taken(piece.length()));
      }
    }
  }

  private void taken(int bytes) {
    unsent--;
    stalledTicks = 0;
    unsentBytes.accept(-bytes);
    onProgress.run();
  }

  /** Counts a tick, and returns whether nothing was written for so many. */
  boolean isQuiet(int ticks) {
    return begun && isTaken() && ++quietTicks >= ticks;
  }

  /** Counts a tick, and returns whether the client has taken nothing for so many. */
  boolean isStalled(int ticks) {
    return !isTaken() && ++stalledTicks >= ticks;
  }

  /**
   * Ends the response and closes the connection.
   *
   * @param patienceMs how long the client may take for the last words
   */
  void end(Buffer last, Vertx vertx, long patienceMs) {
    HttpConnection connection = exchange.request().connection();
    Future<Void> sent = exchange.response().end(last);
    if (!sent.isComplete()) {
      vertx.setTimer(patienceMs, late -> ConnectionSettings.abort(connection));
    }
    sent.onComplete(done -> connection.close());
  }
}
