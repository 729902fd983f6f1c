package dev.parley.node.http.events;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.base.async.Alarm;
import dev.parley.node.bus.events.EventPage;
import dev.parley.node.http.events.StreamMetrics.End;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.HttpExchange;
import dev.parley.node.http.server.MemoryBudget;
import dev.parley.protocol.Address;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The server-sent events (SSE) stream of one client, which is the last hop of a message.
///
/// The stream first replays missed events page by page, then switches to live events. Under
/// backpressure it drops live events, and resumes the replay from its cursor once the client has
/// caught up. Confined to one event loop.
///
/// A long poll is a stream that ends as soon as it has something to deliver, since a buffering
/// proxy forwards a response only when it is complete.
///
/// Only this class ends the response. The loops that serve many streams write to each inside
/// [#run], so that one stream's failure harms no other.
final class ServerSentEvents {

  private enum State {
    /// The stream waits for a page of missed events.
    READING,
    /// Waits until the client has received the written data, then reads the next page.
    DRAINING,
    LIVE,
    ENDED
  }

  private static final Logger LOG = LoggerFactory.getLogger(ServerSentEvents.class);

  static final CharSequence CONTENT_TYPE = HttpHeaders.createOptimized("text/event-stream");

  private static final CharSequence BUFFERING = HttpHeaders.createOptimized("x-accel-buffering");
  private static final CharSequence NO = HttpHeaders.createOptimized("no");

  /// How long a poll stays open after an event, so that a burst needs only one response.
  private static final long POLL_LINGER_MS = 10;

  private final EventStreams streams;
  private final HttpExchange exchange;
  private final StreamedResponse response;
  private final Address user;
  private final int maxMissed;
  private State state = State.READING;
  private long number;
  private @Nullable String cursor;
  private MemoryBudget.@Nullable Lease memory;
  @LateInit private StreamQuota.Slot slot;

  /// Whether the client has been sent the `ready` event: it has missed nothing.
  private boolean ready;

  /// The node status last sent to the client.
  @LateInit private NodeStatus lastStatus;

  private int ticksSinceStatus;

  /// Ends a long poll; null for an endless stream.
  private @Nullable Alarm pollEnd;

  /// Ends the stream after its lifetime; null if that is unlimited.
  private @Nullable Alarm expiry;

  /// Whether the poll ends once the client has received what was written.
  private boolean isPollFinished;

  /// @param cursor the client's last position; null to begin with the next event
  ServerSentEvents(
      EventStreams streams,
      HttpExchange exchange,
      Address user,
      @Nullable String cursor,
      int maxMissed) {
    this.streams = streams;
    this.exchange = exchange;
    this.response = new StreamedResponse(exchange, streams::addUnsent, this::progressed);
    this.user = user;
    this.cursor = cursor;
    this.maxMissed = maxMissed;
  }

  /// Prepares a response to `GET /events`.
  static void putHeaders(HttpServerResponse response) {
    response.putHeader(HttpHeaders.CONTENT_TYPE, CONTENT_TYPE);
    response.putHeader(HttpHeaders.CACHE_CONTROL, HttpExchange.NO_STORE);
    response.putHeader(BUFFERING, NO);
  }

  Address user() {
    return user;
  }

  int maxMissed() {
    return maxMissed;
  }

  @Nullable String cursor() {
    return cursor;
  }

  /// The id of this stream in the event feed.
  long number() {
    return number;
  }

  void number(long given) {
    number = given;
  }

  void slot(StreamQuota.Slot taken) {
    slot = taken;
  }

  /// Makes this stream a long poll. The alarm must call [#finishPoll].
  void poll(Alarm end, Duration timeout) {
    pollEnd = end;
    end.within(timeout.toMillis());
  }

  /// Limits how long the stream stays open. The alarm must call [#expire].
  void limitLifetime(Alarm end, Duration lifetime) {
    expiry = end;
    end.within(lifetime.toMillis());
  }

  /// Runs a step of this stream. If the step throws, that is logged, and the stream is aborted.
  void run(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      LOG.error("an event stream has failed, and is closed", e);
      if (state != State.ENDED) {
        leave();
      }
      exchange.abandon();
      exchange.abort();
    }
  }

  void finishPoll() {
    isPollFinished = true;
    continueIfTaken();
  }

  private void finishPollSoon() {
    if (pollEnd != null) {
      pollEnd.within(POLL_LINGER_MS);
    }
  }

  boolean hasBegun() {
    return response.hasBegun();
  }

  boolean isReading() {
    return state == State.READING;
  }

  boolean isLive() {
    return state == State.LIVE;
  }

  /// Reserves memory for a page; false if none is free.
  boolean takeMemory() {
    memory = memory == null ? exchange.memory().again() : memory;
    return memory != null;
  }

  /// Handles a failed read of the feed. A new client gets an error; others wait for a retry.
  void failed(Throwable failure) {
    if (!response.hasBegun()) {
      leave();
      exchange.fail(exchange.errorFor(failure));
    } else {
      releaseMemory();
      // If only the reply was lost, the feed may already treat the old number as live.
      streams.renumber(this);
    }
  }

  /// Writes a page of missed events.
  void page(EventPage page) {
    if (exchange.isAnsweredByApplication()) {
      closed();
      return;
    }
    EventWriter out = new EventWriter();
    if (!response.hasBegun()) {
      putHeaders(exchange.response());
      response.begin();
      lastStatus = streams.status();
      out.retry().node(lastStatus);
    }
    cursor = page.cursor();
    if (page.resync() != null) {
      ready = false;
      out.resync(cursor, page.resync());
      streams.metrics().resync(page.resync());
    }
    page.events().forEach(out::event);
    streams.metrics().sent(page.events().size());
    if (page.live() && !ready) {
      ready = true;
      out.ready(cursor, streams.peerId());
    }
    state = page.live() ? State.LIVE : State.DRAINING;
    // A poll has at most one page of a backlog, since a proxy may keep all of it in memory.
    isPollFinished |= pollEnd != null && (page.resync() != null || !page.events().isEmpty());
    Buffer text = out.toBuffer();
    requireNonNull(memory).resize(text.length());
    memory.startTransfer(() -> end(End.SLOW));
    response.write(text);
    continueIfTaken();
  }

  /// Writes a live event. If the client is slow, drops it; it is sent later as part of a page.
  void live(String newCursor, SharedChunk text) {
    if (!response.isFlushed() || streams.isFull()) {
      readAgain();
      return;
    }
    cursor = newCursor;
    streams.metrics().sent(1);
    response.write(text);
    finishPollSoon();
  }

  /// Writes a typing signal, or drops it under backpressure.
  void signal(SharedChunk text) {
    if (response.isFlushed() && !streams.isFull()) {
      streams.metrics().sent(1);
      response.write(text);
      finishPollSoon();
    }
  }

  /// Advances the cursor: the client has missed nothing up to this position.
  void reached(String newCursor) {
    cursor = newCursor;
  }

  /// Switches from live events back to pages, starting after the last written event.
  void readAgain() {
    streams.renumber(this);
    state = State.DRAINING;
    continueIfTaken();
  }

  /// Sends a heartbeat on an idle stream, or disconnects a stalled client.
  ///
  /// @param maxQuiet ticks without a write until a heartbeat is sent
  /// @param maxStalled ticks without progress until the client is disconnected
  void tick(int maxQuiet, int maxStalled) {
    if (state == State.ENDED) {
      return;
    }
    if (response.isStalled(maxStalled)) {
      end(End.SLOW);
    } else if (response.isQuiet(maxQuiet)) {
      response.write(new EventWriter().heartbeat(requireNonNull(cursor)).toBuffer());
    }
  }

  /// Counts a tick, and tells the client if the state of the node has changed.
  ///
  /// @param minTicks between two such events, unless the change is urgent
  void sendStatus(@Nullable NodeStatus status, int minTicks) {
    ticksSinceStatus = Math.min(ticksSinceStatus + 1, minTicks);
    if (isLive()
        && response.isFlushed()
        && (requireNonNull(status).isUrgentAfter(lastStatus)
            || ticksSinceStatus == minTicks && !status.equals(lastStatus))) {
      lastStatus = status;
      ticksSinceStatus = 0;
      response.write(new EventWriter().node(status).toBuffer());
      finishPollSoon();
    }
  }

  /// Called when the client has disconnected.
  void closed() {
    if (state != State.ENDED) {
      leave();
      // If the response has not begun yet, this frees the resources of the request.
      exchange.end(200, null);
    }
  }

  /// Ends the stream without an `end` event, so that the client simply resumes it.
  void expire() {
    leave();
    if (response.hasBegun()) {
      streams.end(response, new EventWriter().heartbeat(requireNonNull(cursor)).toBuffer());
    } else {
      exchange.fail(HttpError.because(ErrorCode.UNAVAILABLE, "the store has not answered in time"));
    }
  }

  /// Ends the stream with an `end` event. A slow client may not receive it. Never throws.
  void end(End reason) {
    if (state != State.ENDED) {
      run(() -> sendEnd(reason));
    }
  }

  private void sendEnd(End reason) {
    leave();
    streams.metrics().ended(reason);
    if (!response.hasBegun()) {
      exchange.fail(
          switch (reason) {
            case LIMIT -> HttpError.tooManyStreams("of this node");
            case REMOVED ->
                HttpError.because(ErrorCode.UNAVAILABLE, "you may no longer use this node");
            case SLOW, STOPPING -> HttpError.because(ErrorCode.UNAVAILABLE, "the node is stopping");
            case POLL -> throw new IllegalStateException("a poll ends only after a page");
          });
      return;
    }
    streams.end(response, new EventWriter().end(requireNonNull(cursor), reason).toBuffer());
  }

  private void leave() {
    state = State.ENDED;
    streams.remove(this, slot);
    if (pollEnd != null) {
      pollEnd.close();
    }
    if (expiry != null) {
      expiry.close();
    }
    if (response.isFlushed()) {
      releaseMemory();
    }
  }

  private void progressed() {
    if (memory != null) {
      memory.progress();
    }
    continueIfTaken();
  }

  private void continueIfTaken() {
    // During a read, the memory stays reserved for the next page.
    if (!response.isFlushed() || state == State.READING) {
      return;
    }
    releaseMemory();
    if (isPollFinished && state != State.ENDED) {
      streams.expectPoll(user);
      end(End.POLL);
    } else if (state == State.DRAINING) {
      state = State.READING;
      streams.read(this);
    }
  }

  private void releaseMemory() {
    if (memory != null) {
      memory.release();
      memory = null;
    }
  }
}
