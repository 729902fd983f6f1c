package dev.parley.node.http.server;

import java.time.Duration;

/// Limits of the HTTP server, for all event loops together. Immutable.
///
/// @param memoryBytes memory for requests and responses, from a body's first byte until the client
///   has the response, a fifth of the heap; above it requests wait for up to 5 s, then 503
/// @param inFlight complete requests without a response, 2 400; above it 503
/// @param connections open connections, 50 000, or fewer if the heap is small; above it a new one
///   replaces an idle one
/// @param connectionsPerIp the same for one IPv4 address or IPv6 /64, 1 000; not behind a trusted
///   proxy
/// @param idle time after which a silent connection is closed, 30 s
/// @param request time that a request may take to arrive, 10 s; then 408
public record HttpLimits(
    long memoryBytes,
    int inFlight,
    int connections,
    int connectionsPerIp,
    Duration idle,
    Duration request) {

  /// The maximum size of a JSON body in a request; above it 413.
  public static final int BODY_BYTES = 256 * 1024;

  /// The maximum size of the headers; above it 431.
  static final int HEADER_BYTES = 8 * 1024;

  /// The maximum length of the request line; above it 414.
  static final int URI_BYTES = 4 * 1024;

  /// The heap usage of an idle connection, with or without an event stream.
  public static final int CONNECTION_BYTES = 6 * 1024;

  /// The heap that an idle connection uses with TLS and HTTP/2.
  public static final int TLS_CONNECTION_BYTES = 24 * 1024;

  private static final long HEAP = Runtime.getRuntime().maxMemory();

  /// The heap that a node needs without clients, with peers and a busy writer.
  public static final long NODE_BYTES = 64 << 20;

  /// The share of the heap for open connections.
  private static final long CONNECTIONS_HEAP = Math.max(HEAP / 5, (HEAP - NODE_BYTES) / 5 * 2);

  public HttpLimits {
    positive(memoryBytes, "memoryBytes");
    positive(inFlight, "inFlight");
    positive(connections, "connections");
    positive(connectionsPerIp, "connectionsPerIp");
    positive(idle.toMillis(), "idle");
    positive(request.toMillis(), "request");
  }

  public static HttpLimits defaults() {
    return new HttpLimits(
        HEAP / 5,
        2_400,
        (int) Math.min(50_000, CONNECTIONS_HEAP / CONNECTION_BYTES),
        1_000,
        Duration.ofSeconds(30),
        Duration.ofSeconds(10));
  }

  public HttpLimits withInFlight(int inFlight) {
    return new HttpLimits(memoryBytes, inFlight, connections, connectionsPerIp, idle, request);
  }

  public HttpLimits withMemoryBytes(long memoryBytes) {
    return new HttpLimits(memoryBytes, inFlight, connections, connectionsPerIp, idle, request);
  }

  public HttpLimits withConnections(int connections, int connectionsPerIp) {
    return new HttpLimits(memoryBytes, inFlight, connections, connectionsPerIp, idle, request);
  }

  public HttpLimits withTimes(Duration idle, Duration request) {
    return new HttpLimits(memoryBytes, inFlight, connections, connectionsPerIp, idle, request);
  }

  /// These limits, with no more connections than fit into the heap if they use TLS.
  public HttpLimits forTls() {
    int fitting = (int) Math.min(connections, CONNECTIONS_HEAP / TLS_CONNECTION_BYTES);
    return withConnections(fitting, connectionsPerIp);
  }

  /// How many connections may be in their TLS handshake, besides the open ones.
  public int handshakes() {
    return Math.max(16, connections / 8);
  }

  /// The limits of one of several event loops: its share of memory, requests and connections.
  public HttpLimits dividedBy(int loops) {
    return withMemoryBytes(Math.max(1, memoryBytes / loops))
        .withInFlight(share(inFlight, loops))
        .withConnections(share(connections, loops), share(connectionsPerIp, loops));
  }

  private static int share(int limit, int loops) {
    return Math.max(1, (limit + loops - 1) / loops);
  }

  private static void positive(long value, String name) {
    if (value <= 0) {
      throw new IllegalArgumentException(name + " must be positive");
    }
  }
}
