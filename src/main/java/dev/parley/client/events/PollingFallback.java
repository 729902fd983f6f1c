package dev.parley.client.events;

import dev.parley.base.LateInit;
import dev.parley.base.netty.NettyContext;
import dev.parley.client.LiveEvent;
import dev.parley.client.http.SignedRequests;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One logical event stream from a node. It is a single [EventConnection] if that works, and a
/// series of long polls while a proxy buffers responses. Each poll repeats [LiveEvent.Ready], which
/// [EventFilter] drops. Confined to one Vert.x context.
final class PollingFallback {

  /// A stream that is silent for so long before its `ready` event is being held back.
  private static final Duration HELD = Duration.ofSeconds(3);

  /// A poll that is silent for so long after its `ready` event was not held back.
  private static final Duration NOT_HELD = Duration.ofSeconds(2);

  private static final Duration LONG_POLL = Duration.ofSeconds(25);

  /// Paces the polls, since siblings repeat recent events, which ends a poll at once.
  private static final Duration MIN_INTERVAL = Duration.ofMillis(250);

  private final NettyContext context = NettyContext.of(Vertx.currentContext());
  private final SignedRequests requests;
  private final URI node;
  private final Set<URI> buffered;
  private final @Nullable String after;
  @LateInit private EventConnection connection;

  /// What the caller waits for, so that [#close] can end the wait.
  private Promise<?> awaited = context.promise();

  private @Nullable String cursor;
  private long openedNanos;
  private boolean isPoll;

  /// Whether the current response has had its `ready` event.
  private boolean isReady;

  private boolean isClosed;

  private PollingFallback(
      SignedRequests requests, URI node, @Nullable String after, Set<URI> buffered) {
    this.requests = requests;
    this.node = node;
    this.after = after;
    this.buffered = buffered;
  }

  /// Opens the stream.
  ///
  /// @param after the cursor to resume from, null to start now
  /// @param buffered the nodes that need polling, which the stream keeps up to date
  static Future<PollingFallback> open(
      SignedRequests requests, URI node, @Nullable String after, Set<URI> buffered) {
    PollingFallback stream = new PollingFallback(requests, node, after, buffered);
    return stream.request().map(stream);
  }

  /// Returns the next events, possibly none. Fails when the logical stream ends.
  Future<List<LiveEvent>> read() {
    long began = System.nanoTime();
    return watched(connection.read())
        .map(events -> received(events, began))
        .recover(failure -> continueAfter(failure).map(List.of()));
  }

  private List<LiveEvent> received(List<LiveEvent> events, long beganNanos) {
    if (isReady && System.nanoTime() - beganNanos >= NOT_HELD.toNanos()) {
      buffered.remove(node);
    }
    isReady |= events.stream().anyMatch(LiveEvent.Ready.class::isInstance);
    cursor = connection.cursor() == null ? cursor : connection.cursor();
    return events;
  }

  /// The node's latest cursor, which can advance without an event.
  @Nullable String cursor() {
    return cursor;
  }

  /// Sends the next request if a response has ended as a poll, or was held back.
  private Future<Void> continueAfter(Throwable end) {
    if (end instanceof HeldBack) {
      connection.close();
    } else if (!connection.isPollFinished()) {
      return Future.failedFuture(end);
    }
    long earlyMs = MIN_INTERVAL.minusNanos(System.nanoTime() - openedNanos).toMillis();
    return requests.pause(Math.max(0, earlyMs)).compose(_ -> request());
  }

  private Future<Void> request() {
    if (isClosed) {
      return Future.failedFuture(closed());
    }
    isPoll = buffered.contains(node);
    // Only a poll after a ready event may wait, since the proxy holds that event back too.
    Duration poll = isPoll ? (isReady ? LONG_POLL : Duration.ZERO) : null;
    isReady = false;
    openedNanos = System.nanoTime();
    Future<EventConnection> opening =
        EventConnection.open(requests, node, cursor == null ? after : cursor, poll);
    return watched(opening)
        .onFailure(_ -> opening.onSuccess(EventConnection::close))
        .compose(this::opened, this::notOpened);
  }

  private Future<Void> opened(EventConnection opened) {
    connection = opened;
    return isClosed
        ? opened.close().transform(_ -> Future.failedFuture(closed()))
        : Future.succeededFuture();
  }

  private Future<Void> notOpened(Throwable failure) {
    return failure instanceof HeldBack ? request() : Future.failedFuture(failure);
  }

  /// Waits for a part of a response. Fails with [HeldBack] if a stream stays silent before its
  /// `ready` event, although the node answers another request.
  private <T> Future<T> watched(Future<T> part) {
    Promise<T> result = context.promise();
    awaited = result;
    part.onComplete(result::tryComplete, result::tryFail);
    if (!isPoll && !isReady) {
      requests
          .pause(HELD.toMillis())
          .compose(_ -> result.future().isComplete() ? Future.succeededFuture() : probe(result));
    }
    return result.future();
  }

  private Future<?> probe(Promise<?> silent) {
    return requests
        .status(node)
        .onSuccess(_ -> {
          if (!silent.future().isComplete()) {
            buffered.add(node);
            silent.tryFail(new HeldBack());
          }
        });
  }

  Future<Void> close() {
    isClosed = true;
    awaited.tryFail(closed());
    return connection.close();
  }

  private static IOException closed() {
    return new IOException("the stream was closed");
  }

  private static final class HeldBack extends IOException {

    private static final long serialVersionUID = 1;

    HeldBack() {
      super("a proxy holds the stream back");
    }
  }
}
