package dev.parley.http;

import dev.parley.bus.EventPage;
import dev.parley.bus.Refusal;
import dev.parley.http.StreamMetrics.End;
import dev.parley.protocol.Address;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;

/**
 * The event stream of one client. It reads pages of what the client has missed, and is live when
 * nothing is missing any more. If the client is slow then, events are dropped, and read again when
 * the client has taken the earlier ones.
 */
final class EventStream {

  private enum State {
    /** Waits for a page. */
    READING,
    /** Waits until the client has taken what was written, and then reads on. */
    DRAINING,
    LIVE,
    ENDED
  }

  static final CharSequence CONTENT_TYPE = HttpHeaders.createOptimized("text/event-stream");

  private static final CharSequence BUFFERING = HttpHeaders.createOptimized("x-accel-buffering");
  private static final CharSequence NO = HttpHeaders.createOptimized("no");

  private final EventStreams streams;
  private final HttpExchange exchange;
  private final LongResponse response;
  private final Address user;
  private State state = State.READING;
  private long number;
  private String cursor;
  private MemoryBudget.Lease memory;
  private StreamQuota.Place place;

  /** Whether the client knows that it has missed nothing. */
  private boolean ready;

  /**
   * @param cursor where the client was, null to begin with the next event
   */
  EventStream(EventStreams streams, HttpExchange exchange, Address user, String cursor) {
    this.streams = streams;
    this.exchange = exchange;
    this.response = new LongResponse(exchange, streams::addUnsent, this::progressed);
    this.user = user;
    this.cursor = cursor;
  }

  /** Prepares a response to {@code GET /events}. */
  static void putHeaders(HttpServerResponse response) {
    response.putHeader(HttpHeaders.CONTENT_TYPE, CONTENT_TYPE);
    response.putHeader(HttpHeaders.CACHE_CONTROL, HttpExchange.NO_STORE);
    response.putHeader(BUFFERING, NO);
  }

  Address user() {
    return user;
  }

  String cursor() {
    return cursor;
  }

  /** The number under which the feed knows the stream. */
  long number() {
    return number;
  }

  void number(long given) {
    number = given;
  }

  void place(StreamQuota.Place taken) {
    place = taken;
  }

  boolean isReading() {
    return state == State.READING;
  }

  boolean isLive() {
    return state == State.LIVE;
  }

  /** Takes memory for a page, unless there is none. */
  boolean takeMemory() {
    memory = memory == null ? exchange.memory().again() : memory;
    return memory != null;
  }

  /** The feed did not answer. Only a new client gets to know that; others wait. */
  void failed(Throwable failure) {
    if (!response.hasBegun()) {
      leave();
      exchange.fail(HttpError.by(Refusal.of(failure)));
    } else {
      releaseMemory();
      // An answer that was lost on the way may have made the old number live.
      streams.renumber(this);
    }
  }

  /** Writes a page. */
  void page(EventPage page) {
    EventWriter out = new EventWriter();
    if (!response.hasBegun()) {
      putHeaders(exchange.response());
      response.begin();
      out.retry();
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
      out.ready(cursor);
    }
    state = page.live() ? State.LIVE : State.DRAINING;
    Buffer text = out.toBuffer();
    memory.resize(text.length());
    memory.startTransfer(() -> end(End.SLOW));
    response.write(text);
    continueIfTaken();
  }

  /** Writes a live event, or drops it if the client is slow: then it comes with a page. */
  void live(String newCursor, Buffer text) {
    if (!response.isTaken() || streams.isFull()) {
      readAgain();
      return;
    }
    cursor = newCursor;
    streams.metrics().sent(1);
    response.write(text);
  }

  /** The client has missed nothing up to here. */
  void reached(String newCursor) {
    cursor = newCursor;
  }

  /** Leaves the live events, and reads what comes after the last one that was written. */
  void readAgain() {
    streams.renumber(this);
    state = State.DRAINING;
    continueIfTaken();
  }

  /**
   * Looks after a stream in which nothing happens.
   *
   * @param maxQuiet ticks without a write until a comment is written
   * @param maxStalled ticks in which the client has to take something
   */
  void tick(int maxQuiet, int maxStalled) {
    if (state == State.ENDED) {
      return;
    }
    if (response.isStalled(maxStalled)) {
      end(End.SLOW);
    } else if (response.isQuiet(maxQuiet)) {
      response.write(new EventWriter().heartbeat(cursor).toBuffer());
    }
  }

  /** The client is gone. */
  void closed() {
    if (state != State.ENDED) {
      leave();
      // Of a stream that has not begun, this frees what the request takes.
      exchange.end(200, null);
    }
  }

  /** Ends the stream with a last word, if the client takes it soon. */
  void end(End reason) {
    if (state == State.ENDED) {
      return;
    }
    leave();
    streams.metrics().ended(reason);
    if (!response.hasBegun()) {
      exchange.fail(
          reason == End.LIMIT
              ? HttpError.tooManyStreams("of this node")
              : HttpError.by(Refusal.UNAVAILABLE));
      return;
    }
    streams.end(response, new EventWriter().end(cursor, reason).toBuffer());
  }

  private void leave() {
    state = State.ENDED;
    streams.remove(this, place);
    if (response.isTaken()) {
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
    // While it is reading, the memory is for the page to come.
    if (!response.isTaken() || state == State.READING) {
      return;
    }
    releaseMemory();
    if (state == State.DRAINING) {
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
