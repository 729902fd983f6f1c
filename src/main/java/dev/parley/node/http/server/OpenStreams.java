package dev.parley.node.http.server;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/// Limits the HTTP/2 streams of one event loop, and the memory of their request headers. No other
/// limit covers a stream whose client never reads its error, or the headers of a queued request. At
/// a limit, the heaviest connection of the heaviest IP address is closed.
public final class OpenStreams {

  /// The minimum budget for request headers, which lets a browser load the web client even with a
  /// small heap.
  private static final long MIN_HEAD_BYTES = 1024 * 1024;

  private final HttpMetrics metrics;
  private final Shares streams;
  private final Shares heads;

  /// The memory of all request headers, including those of closing connections, which is not free
  /// yet.
  private long allHeadBytes;

  /// @param limits the share of this event loop
  public OpenStreams(HttpLimits limits, HttpMetrics metrics) {
    // Room for the event streams, the requests in flight, and those that wait for memory.
    this.streams = new Shares(limits.connections() + 2L * limits.inFlight());
    this.heads = new Shares(Math.max(MIN_HEAD_BYTES, limits.memoryBytes() / 2));
    this.metrics = metrics;
  }

  void opened(Http2Limits connection) {
    streams.add(connection, 1);
  }

  void closed(Http2Limits connection) {
    streams.subtract(connection, 1);
  }

  /// Reserves memory for a request's headers; returns false if the budget is exhausted.
  boolean keepHead(Http2Limits connection, long bytes) {
    if (allHeadBytes + bytes > heads.max + heads.max / 2) {
      return false;
    }
    allHeadBytes += bytes;
    heads.add(connection, bytes);
    return true;
  }

  void releaseHead(Http2Limits connection, long bytes) {
    allHeadBytes -= bytes;
    heads.subtract(connection, bytes);
  }

  /// Accounts each connection's use of one limited resource.
  private final class Shares {

    private final long max;
    private final Map<Http2Limits, Long> shares = new HashMap<>();
    private long total;

    Shares(long max) {
      this.max = max;
    }

    void add(Http2Limits connection, long amount) {
      shares.merge(connection, amount, Long::sum);
      total += amount;
      while (total > max) {
        Http2Limits greediest = greediest();
        streams.remove(greediest);
        heads.remove(greediest);
        metrics.connectionRefused();
        greediest.close();
      }
    }

    void subtract(Http2Limits connection, long amount) {
      if (shares.containsKey(connection)) {
        total -= amount;
        shares.compute(connection, (_, share) -> share == amount ? null : share - amount);
      }
    }

    private void remove(Http2Limits connection) {
      total -= shares.getOrDefault(connection, 0L);
      shares.remove(connection);
    }

    private Http2Limits greediest() {
      Map<Object, Long> byIp = new HashMap<>();
      shares.forEach((connection, share) -> byIp.merge(connection.ip(), share, Long::sum));
      return Collections.max(
          shares.keySet(),
          Comparator.<Http2Limits, Long>comparing(connection -> byIp.get(connection.ip()))
              .thenComparing(shares::get));
    }
  }
}
