package dev.parley.node.http.events;

import static java.util.Objects.requireNonNull;

import dev.parley.base.async.Alarm;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.events.EventPage;
import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.events.EventsClient;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.node.http.events.StreamMetrics.End;
import dev.parley.node.http.server.HttpExchange;
import dev.parley.protocol.Address;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The event streams of one event loop, which share a listener at the store's event feed.
public final class EventStreams {

  /// The maximum number of concurrent page reads. Writing pages must not delay other clients.
  private static final int MAX_READS = 16;

  /// The maximum number of waiting streams that are tried in one pass.
  private static final int MAX_TRIED = 32;

  /// The heartbeat interval, in ticks.
  private static final int HEARTBEAT_TICKS = 15;

  /// Heartbeats are spread over this many ticks.
  private static final int SPREAD_TICKS = 3;

  /// The minimum ticks between two `node` events that report only replication progress.
  private static final int STATUS_TICKS = 8;

  private final Vertx vertx;
  private final Context context;
  private final EventsClient feed;
  private final StreamQuota quota;
  private final StreamMetrics metrics;
  private final NodeStatus.Source node;
  private final Consumer<Address> visits;
  private final long maxUnsent;
  private final long tickMs;
  private final int stallTicks;

  /// How long a client may take to receive the `end` event.
  private final long endTimeoutMs;

  private final Map<Long, ServerSentEvents> open = new HashMap<>();
  private final FanOut fanOut;
  private final Alarm ticks;
  private final Alarm checks;

  /// The streams that wait for a page of missed events.
  private final Deque<ServerSentEvents> waiting = new ArrayDeque<>();

  /// Streams whose last read failed. They are retried at the next tick.
  private final List<ServerSentEvents> failed = new ArrayList<>();

  /// The node's status, loaded lazily for the first stream.
  private @Nullable NodeStatus status;

  private long lastNumber;
  private int reads;
  private boolean readsPaused;
  private long unsent;
  private long session;

  /// The sequence number of the last [LiveEvents] received.
  private long received;

  /// The sequence number that [#received] must reach by the next check, or events were lost.
  private long expected;

  private boolean hadEvents;
  private boolean stopped;

  /// @param memoryBytes the memory of this event loop for requests and responses
  /// @param visits called with the user of each new stream
  public EventStreams(
      Vertx vertx,
      Addresses addresses,
      EventStreamLimits limits,
      long memoryBytes,
      StreamQuota quota,
      StreamMetrics metrics,
      NodeStatus.Source node,
      Consumer<Address> visits) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.feed = new EventsClient(vertx, addresses);
    this.quota = quota;
    this.metrics = metrics;
    this.node = node;
    this.visits = visits;
    this.fanOut = new FanOut(vertx, open);
    this.ticks = Alarm.of(vertx, this::tick);
    this.checks = Alarm.of(vertx, this::check);
    this.maxUnsent = memoryBytes / 4;
    this.tickMs = Math.max(1, limits.heartbeat().toMillis() / HEARTBEAT_TICKS);
    this.endTimeoutMs = Math.max(1, limits.stall().toMillis() / 30);
    this.stallTicks = (int) Math.max(1, limits.stall().toMillis() / tickMs);
  }

  public Future<Void> start() {
    return feed.listen(this::live);
  }

  /// Ends all streams, and accepts no new ones.
  public void stop() {
    stopped = true;
    all().forEach(stream -> stream.end(End.STOPPING));
    ticks.close();
    checks.close();
    feed.stopListening();
  }

  /// Opens a stream. Throws if there are too many.
  ///
  /// @param cursor the client's last position; null to begin with the next event
  /// @param poll how long a long poll waits for an event; null for an endless stream
  /// @param lifetime after which the client must resume the stream with a new request; null for
  ///   none
  void open(
      HttpExchange exchange,
      Object ip,
      Address user,
      @Nullable String cursor,
      int maxMissed,
      @Nullable Duration poll,
      @Nullable Duration lifetime) {
    ServerSentEvents stream = new ServerSentEvents(this, exchange, user, cursor, maxMissed);
    stream.slot(quota.take(ip, user, reason -> context.runOnContext(_ -> stream.end(reason))));
    visits.accept(user);
    // Free the request's slot, so that thousands of reconnecting clients queue instead of failing.
    exchange.free();
    exchange.onClose(stream::closed);
    add(stream);
    if (poll != null) {
      stream.poll(Alarm.of(vertx, stream::finishPoll), poll);
    }
    if (lifetime != null) {
      stream.limitLifetime(Alarm.of(vertx, () -> stream.run(stream::expire)), lifetime);
    }
    if (stopped) {
      stream.end(End.STOPPING);
    } else {
      read(stream);
    }
  }

  String peerId() {
    return node.peerId();
  }

  NodeStatus status() {
    return requireNonNull(status);
  }

  private Future<NodeStatus> refreshStatus() {
    return node.latest().map(latest -> status = latest);
  }

  StreamMetrics metrics() {
    return metrics;
  }

  /// Whether slow clients use so much memory that live events are dropped and only pages are sent.
  boolean isFull() {
    return unsent > maxUnsent;
  }

  void addUnsent(long bytes) {
    unsent += bytes;
  }

  /// Queues a stream for reading its next page.
  void read(ServerSentEvents stream) {
    waiting.add(stream);
    serve();
  }

  /// Closes a stream in the feed, and gives it a new number.
  void renumber(ServerSentEvents stream) {
    feed.close(stream.number());
    open.remove(stream.number());
    add(stream);
  }

  void remove(ServerSentEvents stream, StreamQuota.Slot slot) {
    feed.close(stream.number());
    open.remove(stream.number());
    quota.free(slot);
  }

  /// Keeps a user present until the client has had time to send its next poll.
  void expectPoll(Address user) {
    quota.expectPoll(user);
  }

  /// Ends a response with a final event. A slow client may not receive it.
  void end(StreamedResponse response, Buffer last) {
    response.end(last, vertx, endTimeoutMs);
  }

  private void add(ServerSentEvents stream) {
    stream.number(++lastNumber);
    open.put(lastNumber, stream);
    setAlarms();
  }

  private void setAlarms() {
    if (!open.isEmpty()) {
      ticks.within(tickMs);
      checks.within(Math.min(EventQuery.CHECK_MS, HEARTBEAT_TICKS * tickMs));
    }
  }

  private List<ServerSentEvents> all() {
    return List.copyOf(open.values());
  }

  private void serve() {
    for (int left = Math.min(MAX_TRIED, waiting.size()); left > 0 && reads < MAX_READS; left--) {
      ServerSentEvents stream = waiting.poll();
      if (stream.isReading()) {
        if (stream.takeMemory()) {
          ask(stream);
        } else {
          waiting.add(stream);
        }
      }
    }
  }

  private void ask(ServerSentEvents stream) {
    reads++;
    long number = stream.number();
    // Refresh the node's status first, since a new stream starts with it.
    Future<?> prepared = stream.hasBegun() ? Future.succeededFuture() : refreshStatus();
    prepared
        .compose(_ -> feed.read(number, stream.user(), stream.cursor(), stream.maxMissed()))
        .onComplete(answer -> {
          reads--;
          answered(stream, number, answer);
          pauseReads();
        });
  }

  /// Reads more pages after a short pause. Without it clients would starve: an event loop handles
  /// their input only when it has no event bus messages left.
  private void pauseReads() {
    if (!readsPaused) {
      readsPaused = true;
      vertx.setTimer(
          1,
          _ -> {
            readsPaused = false;
            serve();
          });
    }
  }

  private void answered(ServerSentEvents stream, long number, AsyncResult<EventPage> answer) {
    if (answer.succeeded()) {
      checkSession(answer.result().session());
    }
    if (!stream.isReading()) {
      // The client left while the feed was reading.
      feed.close(number);
    } else if (answer.succeeded()) {
      stream.run(() -> stream.page(answer.result()));
    } else {
      stream.run(() -> stream.failed(answer.cause()));
      failed.add(stream);
    }
  }

  private void live(LiveEvents events, Runnable onWritten) {
    if (events.number() != received + 1) {
      readAllAgain();
    }
    received = events.number();
    hadEvents = true;
    for (long number : events.evicted()) {
      ServerSentEvents stream = open.get(number);
      if (stream != null) {
        stream.end(End.LIMIT);
      }
    }
    fanOut.write(events, onWritten);
  }

  private void tick() {
    setAlarms();
    waiting.addAll(failed);
    failed.clear();
    for (ServerSentEvents stream : all()) {
      int spread = (int) (stream.number() % SPREAD_TICKS);
      stream.run(() -> {
        stream.sendStatus(status, STATUS_TICKS);
        stream.tick(HEARTBEAT_TICKS - 1 - spread, stallTicks);
      });
    }
    if (hadEvents || status != null && status.dependsOnPeers()) {
      hadEvents = false;
      refreshStatus();
    }
    serve();
  }

  private void check() {
    setAlarms();
    if (!open.isEmpty()) {
      refreshStatus();
      feed.check().onSuccess(this::checked);
    }
  }

  private void checked(EventQuery.Checked answer) {
    checkSession(answer.session());
    if (received < expected) {
      // Some live events were lost. Later ones may still arrive.
      readAllAgain();
      received = expected;
    } else if (received == answer.sent() && fanOut.isDone()) {
      open.values().stream()
          .filter(ServerSentEvents::isLive)
          .forEach(stream -> stream.reached(answer.cursor()));
    }
    expected = answer.sent();
  }

  /// Resumes all streams from their cursors if the event feed has started a new session.
  private void checkSession(long current) {
    if (current != session) {
      session = current;
      received = 0;
      expected = 0;
      readAllAgain();
    }
  }

  private void readAllAgain() {
    all().stream().filter(ServerSentEvents::isLive).forEach(ServerSentEvents::readAgain);
  }
}
