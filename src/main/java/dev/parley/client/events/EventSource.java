package dev.parley.client.events;

import dev.parley.client.ApiException;
import dev.parley.client.ClosedException;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.Resync;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.http.RetryDelay;
import dev.parley.client.http.SignedRequests;
import io.vertx.core.Future;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The start of the receive path: reads one user's live events from any reachable node, for an
/// [EventStream]. When the connection is lost, it reconnects with backoff or fails over, resumes
/// from its cursor, and drops duplicates. Confined to one Vert.x context.
final class EventSource {

  private final SignedRequests requests;
  private final StreamCursors progress;
  private final EventFilter filter;
  private final Function<Throwable, Future<Boolean>> isRecoverable;
  private final StandbyCursorRefresher others;
  private final RetryDelay backoff = new RetryDelay();

  /// The nodes whose streams a proxy holds back.
  private final Set<URI> buffered = ConcurrentHashMap.newKeySet();

  /// The application's initial cursor, which is cleared once a node accepts it.
  private @Nullable String given;

  /// The number of nodes that have rejected the initial cursor as unknown.
  private int asked;

  private URI node;
  private @Nullable PollingFallback connection;

  /// Whether this connection has delivered a cursor.
  private boolean useful;

  private boolean closed;

  /// @param after the cursor of the last event that the program has handled, null to begin now
  /// @param isRecoverable see [EventMapper#isRecoverable]
  EventSource(
      SignedRequests requests,
      @Nullable String after,
      Function<Throwable, Future<Boolean>> isRecoverable) {
    this.isRecoverable = isRecoverable;
    this.requests = requests;
    this.progress = new StreamCursors();
    this.filter = new EventFilter(progress, after);
    this.others = new StandbyCursorRefresher(requests, progress, buffered);
    this.given = after;
    this.node = requests.nodes().current();
  }

  /// Returns the next events, possibly none. Fails if the nodes refuse the user permanently, or if
  /// the client is closed.
  Future<List<LiveEvent>> next() {
    closed = false;
    if (connection == null) {
      return requests
          .pause(backoff.delayMs())
          .compose(_ -> requests.nodes().loaded())
          .compose(_ -> connect(requests.nodes().all().size()))
          .recover(this::notConnected);
    }
    PollingFallback from = connection;
    return from.read()
        .map(events -> accept(events, from.cursor()))
        .recover(reason -> Future.succeededFuture(lost(reason)));
  }

  /// Connects to the node that was used last or, if it does not respond, to the next.
  private Future<List<LiveEvent>> connect(int untried) {
    if (closed) {
      return Future.succeededFuture(List.of());
    }
    String after = given == null ? progress.cursor(node) : given;
    return PollingFallback.open(requests, node, after, buffered)
        .map(opened -> connected(opened, after))
        .recover(failure -> {
          node = nextNode();
          return untried == 1
              ? Future.failedFuture(failure)
              : connect(untried - 1)
                  .recover(next -> Future.failedFuture(isFinal(next) ? failure : next));
        });
  }

  private List<LiveEvent> connected(PollingFallback opened, @Nullable String after) {
    connection = opened;
    useful = false;
    backoff.connected();
    if (after == null) {
      filter.startedWithoutCursor();
    }
    if (closed) {
      disconnect();
    }
    return List.of();
  }

  private Future<List<LiveEvent>> notConnected(Throwable failure) {
    Future<Boolean> shouldRetry =
        isFinal(failure) ? isRecoverable.apply(failure) : Future.succeededFuture(true);
    return shouldRetry.compose(
        yes -> yes ? Future.succeededFuture(waitAfter(failure)) : Future.failedFuture(failure));
  }

  private List<LiveEvent> waitAfter(Throwable failure) {
    backoff.failed();
    return filter.interrupted(failure);
  }

  private static boolean isFinal(Throwable failure) {
    return failure instanceof ClosedException
        || failure instanceof ApiException refusal && refusal.isFinal();
  }

  private List<LiveEvent> lost(Throwable reason) {
    disconnect();
    backoff.lost();
    boolean isSilent =
        reason instanceof TimeoutException || reason.getCause() instanceof TimeoutException;
    if (isSilent && requests.nodes().hasSeveral()) {
      // Fails over ordinary requests too, so that the next one does not wait for the same node.
      if (node.equals(requests.nodes().current())) {
        requests.nodes().leave(node);
      }
    } else if (useful && !(reason instanceof UntrustedResponseException)) {
      return List.of();
    }
    node = nextNode();
    return filter.interrupted(reason);
  }

  private URI nextNode() {
    return requests.nodes().after(node);
  }

  private List<LiveEvent> accept(List<LiveEvent> events, @Nullable String reached) {
    if (!events.isEmpty() && given != null) {
      if (isUnknown(events.getFirst()) && ++asked < requests.nodes().all().size()) {
        disconnect();
        node = nextNode();
        return List.of();
      }
      given = null;
    }
    if (reached != null) {
      useful = true;
      progress.advance(node, reached);
    }
    List<LiveEvent> fresh = filter.pass(events, reached, requests.nowMs());
    if (filter.isReady()) {
      others.renew(node);
    }
    return fresh;
  }

  private static boolean isUnknown(LiveEvent event) {
    return event instanceof Resync resync && resync.reason().equals("unknown_cursor");
  }

  /// Disconnects after an outage was reported to the application, so that the next connection emits
  /// a [LiveEvent.Ready].
  void interrupt(Throwable reason) {
    disconnect();
    filter.interrupted(reason);
  }

  /// Closes the connection; [#next] opens another.
  void close() {
    closed = true;
    disconnect();
  }

  private void disconnect() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
