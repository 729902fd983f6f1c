package dev.parley.compat.demos.server;

import dev.parley.base.LateInit;
import dev.parley.base.TokenBucket;
import dev.parley.compat.demos.server.ClientsByIp.Visitor;
import dev.parley.compat.demos.server.SocketCounters.Reason;
import dev.parley.compat.demos.server.SocketHandler.Handled;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A client's WebSocket. Its messages are handled sequentially, and a slow reader is disconnected.
/// Confined to its server's event loop.
public final class Socket {

  private static final Logger LOG = LoggerFactory.getLogger(Socket.class);

  private static final int NORMAL = 1000;

  /// The memory charged for a WebSocket control frame.
  private static final int CONTROL_BYTES = 256;

  private static final int REGISTRATIONS = 5;
  private static final int NANOS_BELOW_A_MILLISECOND = 999_999;

  private static final long NOTHING = Long.MIN_VALUE;

  /// The queued inbound bytes above which reading pauses, as backpressure.
  private static final int MUCH_WAITING = 256 * 1024;

  /// The number of queued inbound messages at which reading pauses.
  private static final int MAX_WAITING = 256;

  private final SocketServer server;
  private final Channel channel;
  private final Visitor visitor;
  private final TokenBucket bucket;
  private final Deque<byte[]> waiting = new ArrayDeque<>();
  private final Promise<Void> ended = Promise.promise();
  private final Pings pings = new Pings();
  private final AttemptWindow registrations = new AttemptWindow(Duration.ofSeconds(10));

  /// The channel context for writing and closing, below the handlers of Vert.x.
  @LateInit private ChannelHandlerContext place;

  private int halfArrived;
  private int gathered;
  private long waitingBytes;
  private long held;
  private long unsent;
  private long lastReceivedAt;
  private long arrivingSince = NOTHING;
  private long finishingSince = NOTHING;
  private int closeCode = NORMAL;
  private boolean handling;
  private boolean slowed;
  private boolean pinged;
  private boolean finishing;
  private boolean closing;
  private boolean gone;
  private boolean flushing;

  Socket(SocketServer server, Channel channel, Visitor visitor) {
    this.server = server;
    this.channel = channel;
    this.visitor = visitor;
    this.lastReceivedAt = server.now();
    this.bucket = messageBucket(server.limits().socketRate(), lastReceivedAt);
  }

  /// Creates a message rate limiter with a burst of two seconds.
  static TokenBucket messageBucket(int perSecond, long nanoTime) {
    return new TokenBucket(perSecond, 2 * perSecond, TimeUnit.NANOSECONDS.toMillis(nanoTime));
  }

  public boolean isOpen() {
    return !closing && !gone && channel.isActive();
  }

  /// Sends a text. A client that reads too slowly is disconnected.
  ///
  /// @return false if the client is gone
  public boolean send(byte[] text) {
    server.counters().sent.increment();
    return write(new TextWebSocketFrame(Unpooled.wrappedBuffer(text)), text.length);
  }

  /// Sends a ping; the pong proves that the client has received everything before it.
  public Future<Void> confirm() {
    if (!isOpen()) {
      return Future.failedFuture("the client is gone");
    }
    Future<Void> answered = pings.add(server.now());
    send(pings.frame());
    return answered;
  }

  /// Reserves memory for queued frames; disconnects the client and returns false if that is too
  /// much.
  boolean reserve(int bytes) {
    if (!isOpen() || !mayWait(bytes)) {
      return false;
    }
    unsent(bytes);
    return true;
  }

  /// Whether there is memory to keep unconfirmed messages.
  boolean canHoldUnconfirmed(long before, long after) {
    return server.unconfirmedBudget().allows(after, before);
  }

  void updateUnconfirmed(long before, long after) {
    server.unconfirmedBudget().changed(before, after);
  }

  void release(long bytes) {
    unsent(-bytes);
  }

  /// Charges an expensive request as several messages in the rate limit.
  public void charge(int messages) {
    long now = TimeUnit.NANOSECONDS.toMillis(server.now());
    long pause =
        Math.max(bucket.takeInAdvance(messages, now), visitor.bucket.takeInAdvance(messages, now));
    if (pause > 0 && !slowed && !gone) {
      slowed = true;
      server.counters().slowed.increment();
      channel.eventLoop().schedule(this::resumeReading, pause, TimeUnit.MILLISECONDS);
    }
  }

  /// Applies the registration rate limits: five per connection in ten seconds, and one per IP
  /// address.
  ///
  /// @param perMinute the limit per IP address and minute; 0 for none
  /// @return 0 if the registration is allowed, otherwise the milliseconds to wait
  public long registrationDelay(int perMinute) {
    long now = server.now();
    long delay = registrations.take(REGISTRATIONS, now);
    if (delay == 0 && perMinute > 0) {
      delay = visitor.registrations.take(perMinute, now);
    }
    return TimeUnit.NANOSECONDS.toMillis(delay + NANOS_BELOW_A_MILLISECOND);
  }

  /// Handles all received messages, then closes.
  public void finish(int code) {
    if (!finishing) {
      finishing = true;
      // Netty writes -1 as a close frame without a status code, which is the response to one
      // without a code (1005).
      closeCode = code;
      finishingSince = server.now();
      read();
      closeWhenDone();
    }
  }

  Future<Void> ended() {
    return ended.future();
  }

  void placed(ChannelHandlerContext here) {
    place = here;
  }

  void inContext(Runnable work) {
    server.context().dispatch(work);
  }

  /// Charges received bytes to the memory budget. If that is exceeded, disconnects and returns
  /// false.
  boolean mayHold(int bytes) {
    if (gone || closing) {
      return false;
    }
    halfArrived += bytes;
    if (hold()) {
      return true;
    }
    cut(Reason.TOO_MUCH_ARRIVING);
    return false;
  }

  /// Releases a completed frame's bytes from the count of partially received data.
  void frameArrived(int bytes) {
    // Clamps at zero, since bytes that arrived with the upgrade request weren't counted.
    halfArrived = Math.max(0, halfArrived - bytes);
    lastReceivedAt = server.now();
    arrivingSince = NOTHING;
    pinged = false;
    charge(1);
  }

  void pong(ByteBuf payload) {
    pings.answered(payload, server.now());
  }

  /// Sets the size of an incomplete fragmented message.
  void gathered(int bytes) {
    gathered = bytes;
    hold();
  }

  void arrived(byte[] message) {
    if (finishing || gone) {
      return;
    }
    server.counters().received.increment();
    waitingBytes += message.length;
    hold();
    waiting.add(message);
    handleWaiting();
    read();
  }

  void readComplete() {
    hold();
    boolean incomplete = halfArrived > 0 || gathered > 0;
    if (!incomplete) {
      arrivingSince = NOTHING;
    } else if (arrivingSince == NOTHING) {
      arrivingSince = server.now();
    }
    read();
  }

  void send(WebSocketFrame frame) {
    write(frame, CONTROL_BYTES);
  }

  void cut(Reason reason) {
    if (!gone && !closing) {
      closing = true;
      server.counters().cut(reason);
      LOG.debug("demos socket cut reason={}", reason);
    }
    place.close();
  }

  /// Handles the end of the connection. Messages already received are still processed.
  void gone() {
    if (!gone) {
      gone = true;
      finishing = true;
      halfArrived = 0;
      gathered = 0;
      hold();
      pings.end();
      server.left(visitor);
      endWhenDone();
    }
  }

  /// Pings idle clients and disconnects dead ones.
  void checkTimeouts(long now) {
    SocketLimits limits = server.limits();
    if (finishing) {
      if (now - finishingSince > limits.pongTimeout().toNanos()) {
        cut(Reason.SILENT);
      }
    } else if (!channel.config().isAutoRead()) {
      // While reading is paused, the client doesn't count as idle.
      lastReceivedAt = now;
      pings.notRead(now);
    } else if (arrivingSince != NOTHING && now - arrivingSince > limits.arrival().toNanos()) {
      cut(Reason.ARRIVED_TOO_SLOWLY);
    } else if (isSilent(now, limits.silence().plus(limits.pongTimeout()).toNanos())) {
      cut(Reason.SILENT);
    } else if (!pinged && now - lastReceivedAt > limits.silence().toNanos()) {
      pinged = true;
      send(new PingWebSocketFrame());
    }
  }

  private boolean isSilent(long now, long timeoutNanos) {
    return pinged && now - lastReceivedAt > timeoutNanos || pings.missingFor(now) > timeoutNanos;
  }

  private boolean write(WebSocketFrame frame, int bytes) {
    if (!isOpen() || !mayWait(bytes)) {
      frame.release();
      return false;
    }
    unsent(bytes);
    place.write(frame).addListener(_ -> unsent(-bytes));
    flush();
    return true;
  }

  /// Flushes once per loop turn, so several frames need one system call.
  private void flush() {
    if (!flushing) {
      flushing = true;
      channel
          .eventLoop()
          .execute(() -> {
            flushing = false;
            place.flush();
          });
    }
  }

  private boolean mayWait(int bytes) {
    boolean may =
        unsent <= server.limits().unsentPerSocket()
            && server.unsent().allows(unsent + bytes, unsent);
    if (!may) {
      cut(Reason.READ_TOO_SLOWLY);
    }
    return may;
  }

  private void unsent(long more) {
    server.unsent().changed(unsent, unsent + more);
    unsent += more;
  }

  private boolean hold() {
    long now = halfArrived + gathered + waitingBytes;
    boolean allowed = now <= held || server.mayArrive(visitor, held, now);
    server.arriving(visitor, held, now);
    held = now;
    return allowed;
  }

  private void handleWaiting() {
    while (!handling && !waiting.isEmpty()) {
      byte[] message = waiting.poll();
      handling = true;
      Handled handled = server.handle(this, message);
      handled.released().onComplete(_ -> handled(message.length));
      if (handled.next().isComplete()) {
        handling = false;
      } else {
        handled.next().onComplete(_ -> handleNext());
      }
    }
    if (finishing) {
      closeWhenDone();
      endWhenDone();
    }
  }

  private void handleNext() {
    handling = false;
    handleWaiting();
    read();
  }

  private void handled(int bytes) {
    waitingBytes -= bytes;
    hold();
    read();
    if (finishing) {
      closeWhenDone();
      endWhenDone();
    }
  }

  private void resumeReading() {
    slowed = false;
    read();
  }

  private boolean isBusy() {
    return handling || waitingBytes > 0;
  }

  private void closeWhenDone() {
    if (finishing && !isBusy() && isOpen()) {
      closing = true;
      CloseWebSocketFrame goodbye =
          closeCode < 0 ? new CloseWebSocketFrame() : new CloseWebSocketFrame(closeCode, "");
      place.writeAndFlush(goodbye).addListener(_ -> place.close());
    }
  }

  private void endWhenDone() {
    if (gone && !isBusy() && !ended.future().isComplete()) {
      server.ended(this);
      ended.complete();
    }
  }

  private void read() {
    boolean backlog = waiting.size() >= MAX_WAITING || waitingBytes >= MUCH_WAITING;
    boolean reading = !slowed && !finishing && !gone && !backlog;
    if (channel.config().isAutoRead() != reading && channel.isActive()) {
      if (reading && arrivingSince != NOTHING) {
        arrivingSince = server.now();
      }
      channel.config().setAutoRead(reading);
    }
  }
}
