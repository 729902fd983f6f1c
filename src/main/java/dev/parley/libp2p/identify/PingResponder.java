package dev.parley.libp2p.identify;

import dev.parley.base.netty.Buffers;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Stream;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;

/// Echoes the pings of one stream, 32 bytes each.
final class PingResponder {

  /// The rate limit on echoed pings. Further ones wait until the next second.
  static final int MAX_PER_SECOND = 1_000;

  /// The idle timeout of a ping stream. Some peers ping every 15 seconds on the same stream.
  static final long IDLE_MILLIS = 60_000;

  private static final long SECOND_MILLIS = 1_000;

  private final Stream stream;
  private final Loop loop;
  private final ByteBuf question = Unpooled.buffer(Ping.LENGTH, Ping.LENGTH);
  private final Loop.Timer idle;
  private long askedAt;
  private long secondStart;
  private int answered;
  private boolean waiting;

  PingResponder(Stream stream, Loop loop) {
    this.stream = stream;
    this.loop = loop;
    this.askedAt = loop.now();
    this.secondStart = askedAt;
    this.idle = loop.every(IDLE_MILLIS / 2, this::resetIfIdle);
    stream.exceptionHandler(_ -> {});
    stream.closeHandler(_ -> idle.cancel());
    stream.endHandler(_ -> stream.end());
    stream.drainHandler(_ -> resumeReading());
    stream.handler(this::asked);
  }

  private void resetIfIdle() {
    if (loop.now() - askedAt >= IDLE_MILLIS) {
      stream.reset();
    }
  }

  private void asked(Buffer bytes) {
    askedAt = loop.now();
    ByteBuf unread = Buffers.unwrap(bytes);
    int whole = (question.readableBytes() + unread.readableBytes()) / Ping.LENGTH;
    ByteBuf answer = Unpooled.buffer(whole * Ping.LENGTH);
    for (int i = 0; i < whole; i++) {
      question.writeBytes(unread, question.writableBytes());
      answer.writeBytes(question);
      question.clear();
    }
    question.writeBytes(unread);
    if (whole > 0) {
      stream.write(Buffers.wrap(answer));
      count(whole);
    }
    if (waiting || stream.writeQueueFull()) {
      stream.pause();
    }
  }

  private void count(int whole) {
    long now = loop.now();
    if (now - secondStart >= SECOND_MILLIS) {
      secondStart = now;
      answered = 0;
    }
    answered += whole;
    if (answered >= MAX_PER_SECOND && !waiting) {
      waiting = true;
      loop.schedule(secondStart + SECOND_MILLIS - now, this::nextSecond);
    }
  }

  private void nextSecond() {
    waiting = false;
    resumeReading();
  }

  private void resumeReading() {
    if (!waiting && !stream.writeQueueFull()) {
      stream.resume();
    }
  }
}
