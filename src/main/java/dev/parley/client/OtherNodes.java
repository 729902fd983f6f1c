package dev.parley.client;

import io.vertx.core.Future;
import java.time.Duration;

/**
 * Asks the nodes that are not in use for a cursor from time to time, so that each of them could
 * take over the stream without a gap.
 */
final class OtherNodes {

  private static final long RENEWAL_MS = Duration.ofMinutes(10).toMillis();

  /** What comes before the first cursor fits into a few chunks. */
  private static final int MAX_CHUNKS = 4;

  private final SignedRequests requests;
  private final Progress progress;
  private long renewedMs;
  private long renewedTold;

  OtherNodes(SignedRequests requests, Progress progress) {
    this.requests = requests;
    this.progress = progress;
  }

  /** Asks the other nodes, unless it is too early. */
  void renew(int current) {
    long now = requests.nowMs();
    boolean isDue =
        Math.abs(now - renewedMs) > RENEWAL_MS || progress.told() - renewedTold > Progress.RENEWAL;
    if (!isDue) {
      return;
    }
    renewedMs = now;
    renewedTold = progress.told();
    for (int node = 0; node < requests.nodes(); node++) {
      if (node != current) {
        ask(node);
      }
    }
  }

  private void ask(int node) {
    EventConnection.open(requests, node, null)
        .onSuccess(
            stream ->
                firstCursor(stream, MAX_CHUNKS)
                    .onSuccess(cursor -> progress.note(node, cursor))
                    .onComplete(done -> stream.close()));
  }

  private static Future<String> firstCursor(EventConnection stream, int chunks) {
    return stream
        .read()
        .compose(
            events -> {
              if (stream.cursor() != null) {
                return Future.succeededFuture(stream.cursor());
              }
              return chunks > 1
                  ? firstCursor(stream, chunks - 1)
                  : Future.failedFuture(new UntrustedAnswerException("it has no cursor"));
            });
  }
}
