package dev.parley.client.events;

import dev.parley.client.UntrustedResponseException;
import dev.parley.client.http.SignedRequests;
import io.vertx.core.Future;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Periodically fetches a cursor from each standby node, so that the stream can fail over to any of
/// them without a gap.
final class StandbyCursorRefresher {

  private static final long RENEWAL_MS = Duration.ofMinutes(10).toMillis();

  /// How many chunks to read from a standby node while waiting for its first cursor.
  private static final int MAX_CHUNKS = 4;

  private final SignedRequests requests;
  private final StreamCursors progress;
  private final Set<URI> buffered;
  private List<URI> asked = List.of();
  private long renewedMs;
  private long deliveredAtRenewal;

  StandbyCursorRefresher(SignedRequests requests, StreamCursors progress, Set<URI> buffered) {
    this.buffered = buffered;
    this.requests = requests;
    this.progress = progress;
  }

  /// Fetches new cursors from the standby nodes, if a refresh is due.
  void renew(URI current) {
    long now = requests.nowMs();
    List<URI> nodes = requests.nodes().all();
    boolean isDue =
        !nodes.equals(asked)
            || Math.abs(now - renewedMs) > RENEWAL_MS
            || progress.delivered() - deliveredAtRenewal > StreamCursors.REFRESH_INTERVAL;
    if (!isDue) {
      return;
    }
    renewedMs = now;
    deliveredAtRenewal = progress.delivered();
    asked = nodes;
    progress.retain(nodes);
    buffered.retainAll(nodes);
    nodes.stream().filter(node -> !node.equals(current)).forEach(this::ask);
  }

  private void ask(URI node) {
    PollingFallback.open(requests, node, null, buffered)
        .onSuccess(stream ->
            firstCursor(stream, MAX_CHUNKS)
                .onSuccess(cursor -> progress.recordStandby(node, cursor))
                .onComplete(_ -> stream.close()));
  }

  private static Future<String> firstCursor(PollingFallback stream, int chunks) {
    return stream
        .read()
        .compose(_ -> {
          if (stream.cursor() != null) {
            return Future.succeededFuture(stream.cursor());
          }
          return chunks > 1
              ? firstCursor(stream, chunks - 1)
              : Future.failedFuture(new UntrustedResponseException("it has no cursor"));
        });
  }
}
