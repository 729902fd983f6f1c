package dev.parley.libp2p.yamux;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.TokenBucket;
import dev.parley.libp2p.Loop;
import org.jspecify.annotations.Nullable;

/// Sends pings to measure the round trip and to detect a dead connection.
final class KeepAlive {

  /// A peer that sends data but no ping responses is considered dead after this many timeouts.
  private static final int MAX_TIMEOUT_FACTOR = 4;

  /// The rate limit on a peer's pings, far above what measuring the round trip needs.
  private static final int PINGS_PER_SECOND = 100;

  private static final int PINGS_AT_ONCE = 1_000;

  private final Loop loop;
  private final YamuxOptions options;
  private final FrameScheduler sender;
  private final Runnable dead;
  private final TokenBucket questions;
  private Loop.@Nullable Timer timer;
  private int value;
  private boolean waiting;
  private long sentAt;
  private long lastReceivedAt;
  private long roundTrip = -1;

  KeepAlive(Loop loop, YamuxOptions options, FrameScheduler sender, Runnable dead) {
    this.loop = loop;
    this.options = options;
    this.sender = sender;
    this.dead = dead;
    this.lastReceivedAt = loop.now();
    this.questions = new TokenBucket(PINGS_PER_SECOND, PINGS_AT_ONCE, lastReceivedAt);
  }

  void start() {
    if (options.pingIntervalMillis() > 0) {
      ping();
    }
  }

  void stop() {
    waiting = false;
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  /// Records inbound data as a sign of life.
  void touch() {
    lastReceivedAt = loop.now();
  }

  void asked(int question) {
    if (!questions.tryTake(loop.now())) {
      throw new MalformedException("too many pings");
    }
    sender.control(Frame.PING, Frame.ACK, 0, question);
  }

  void answered(int answer) {
    if (!waiting || answer != value) {
      throw new MalformedException("a ping was answered that was not sent");
    }
    waiting = false;
    roundTrip = loop.now() - sentAt;
    value++;
    requireNonNull(timer).cancel();
    timer = loop.schedule(options.pingIntervalMillis(), this::ping);
  }

  long roundTripMillis() {
    return roundTrip;
  }

  private void ping() {
    waiting = true;
    sentAt = loop.now();
    sender.control(Frame.PING, Frame.SYN, 0, value);
    timer = loop.schedule(options.pingTimeoutMillis(), this::check);
  }

  /// Checks the ping timeout. Inbound data extends it, since on a slow connection the pong may be
  /// queued behind data.
  private void check() {
    long now = loop.now();
    long silent = now - Math.max(sentAt, lastReceivedAt);
    if (silent >= options.pingTimeoutMillis()
        || now - sentAt >= MAX_TIMEOUT_FACTOR * options.pingTimeoutMillis()) {
      dead.run();
    } else {
      timer = loop.schedule(options.pingTimeoutMillis() - silent, this::check);
    }
  }
}
