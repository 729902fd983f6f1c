package dev.parley.compat.demos.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;

/// The numbered pings of one connection. The pong to a ping proves that the client has received
/// everything that was sent before the ping.
final class Pings {

  private record Ping(long number, Promise<Void> answered) {}

  private final Deque<Ping> unanswered = new ArrayDeque<>(0);
  private long last;
  private long waitingSince;

  /// Adds a ping; the future completes with its pong.
  Future<Void> add(long now) {
    if (unanswered.isEmpty()) {
      waitingSince = now;
    }
    Ping ping = new Ping(++last, Promise.promise());
    unanswered.add(ping);
    return ping.answered().future();
  }

  /// The frame of the ping that was added last.
  PingWebSocketFrame frame() {
    return new PingWebSocketFrame(Unpooled.copyLong(last));
  }

  /// Completes the ping of a pong, and all earlier ones. Unknown pongs are ignored.
  void answered(ByteBuf pong, long now) {
    if (pong.readableBytes() != Long.BYTES) {
      return;
    }
    long number = pong.getLong(pong.readerIndex());
    while (!unanswered.isEmpty() && unanswered.peek().number() <= number && number <= last) {
      waitingSince = now;
      unanswered.poll().answered().complete();
    }
  }

  /// The time since the oldest unanswered ping in nanoseconds; 0 if there is none.
  long missingFor(long now) {
    return unanswered.isEmpty() ? 0 : now - waitingSince;
  }

  /// Restarts the timeout, since the server itself has paused reading and pongs may be waiting.
  void notRead(long now) {
    waitingSince = now;
  }

  /// Fails all pings: the client has disconnected.
  void end() {
    for (Ping ping = unanswered.poll(); ping != null; ping = unanswered.poll()) {
      ping.answered().fail("the client is gone");
    }
  }
}
