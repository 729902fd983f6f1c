package dev.parley.http.server;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the HTTP/2 streams of one event loop. A stream whose client does not take its error stays
 * open, and no other limit counts it. At the limit, the IP address with the most streams loses its
 * connection with the most.
 */
public final class OpenStreams {

  private final int max;
  private final HttpMetrics metrics;
  private final Map<Http2Limits, Integer> streams = new HashMap<>();
  private int total;

  /**
   * @param limits the share of this event loop
   */
  public OpenStreams(HttpLimits limits, HttpMetrics metrics) {
    // Room for the event streams, the requests in flight, and those that wait for memory.
    this.max = limits.connections() + 2 * limits.inFlight();
    this.metrics = metrics;
  }

  void opened(Http2Limits connection) {
    streams.merge(connection, 1, Integer::sum);
    if (++total > max) {
      Http2Limits greediest = greediest();
      total -= streams.remove(greediest);
      metrics.connectionRefused();
      greediest.close();
    }
  }

  void closed(Http2Limits connection) {
    if (streams.containsKey(connection)) {
      total--;
      streams.compute(connection, (same, count) -> count == 1 ? null : count - 1);
    }
  }

  private Http2Limits greediest() {
    Map<Object, Integer> byIp = new HashMap<>();
    streams.forEach((connection, count) -> byIp.merge(connection.ip(), count, Integer::sum));
    return Collections.max(
        streams.keySet(),
        Comparator.<Http2Limits, Integer>comparing(connection -> byIp.get(connection.ip()))
            .thenComparing(streams::get));
  }
}
