package dev.parley.client.events;

import dev.parley.base.netty.NettyContext;
import dev.parley.client.LiveEvent;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.http.SignedRequests;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One open server-sent events (SSE) connection to a node. It reads one chunk at a time on demand,
/// which propagates backpressure to the node.
final class EventConnection {

  /// The idle timeout. A node sends a keep-alive comment at least every 30 seconds.
  private static final long MAX_SILENCE_SECONDS = 40;

  private final NettyContext context = NettyContext.of(Vertx.currentContext());
  private final HttpClientResponse response;
  private final SignedRequests requests;
  private final boolean isResumed;
  private final LiveEventReader reader;
  private final SseParser parser = new SseParser();
  private Promise<Buffer> chunk = context.promise();
  private @Nullable Throwable lost;
  private volatile @Nullable String cursor;
  private volatile boolean isPollFinished;

  private EventConnection(HttpClientResponse response, SignedRequests requests, boolean isResumed) {
    this.response = response;
    this.requests = requests;
    this.isResumed = isResumed;
    this.reader = new LiveEventReader(requests.address());
    response.exceptionHandler(this::end);
    response.endHandler(_ -> end(new IOException("the node has ended the stream")));
    response.handler(bytes -> chunk.tryComplete(bytes));
  }

  /// Opens a stream at one of the nodes.
  ///
  /// @param after the cursor to resume from, null to start now
  /// @param poll how long a long poll waits for an event, null for an endless stream
  static Future<EventConnection> open(
      SignedRequests requests, URI node, @Nullable String after, @Nullable Duration poll) {
    StringJoiner path = new StringJoiner("&", "/events?", "").setEmptyValue("/events");
    if (after != null) {
      path.add("after=" + after);
    }
    if (poll != null) {
      path.add("poll=" + poll.toSeconds());
    }
    return requests
        .open(node, path.toString(), poll == null ? Duration.ZERO : poll)
        .map(response -> new EventConnection(response, requests, after != null));
  }

  /// Reads the next chunk, and returns the events that it completes, if any. Fails when the
  /// connection ends.
  Future<List<LiveEvent>> read() {
    if (lost != null) {
      return Future.failedFuture(lost);
    }
    chunk = context.promise();
    response.fetch(1);
    return chunk
        .future()
        .timeout(MAX_SILENCE_SECONDS, TimeUnit.SECONDS)
        .compose(bytes -> requests.compute(() -> parse(bytes)));
  }

  /// The node's latest cursor, which can advance without an event.
  @Nullable String cursor() {
    return cursor;
  }

  /// Whether the node has ended this response as a long poll, and expects the next one.
  boolean isPollFinished() {
    return isPollFinished;
  }

  private List<LiveEvent> parse(Buffer bytes) {
    List<SseParser.Event> parsed = parser.parse(bytes.getBytes());
    if (parsed.stream().anyMatch(LiveEventReader::endsPoll)) {
      isPollFinished = true;
    }
    List<LiveEvent> events = reader.read(parsed);
    for (LiveEvent event : events) {
      if (event instanceof GroupChangeImpl change) {
        requests.addSeenOp(change.op().key());
      }
    }
    requests.nodes().saw(events, isResumed);
    cursor = LiveEventReader.isCursor(parser.lastId()) ? parser.lastId() : null;
    return events;
  }

  private void end(Throwable reason) {
    lost = reason;
    chunk.tryFail(reason);
  }

  Future<Void> close() {
    return response.request().reset();
  }
}
