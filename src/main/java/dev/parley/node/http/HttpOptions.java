package dev.parley.node.http;

import dev.parley.node.http.api.OtherNode;
import dev.parley.node.http.events.EventStreamLimits;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.server.LocalMachine;
import dev.parley.node.http.server.RateLimit;
import dev.parley.node.http.tls.HttpsOptions;
import dev.parley.node.pool.PoolOptions;
import dev.parley.protocol.Access;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Options of the HTTP server. Immutable; start from [#defaults()].
///
/// @param listens whether the node opens a port for the API, on; without one it serves only the
///   routers that an application mounts
/// @param access who may use the node, local
/// @param host the interface to listen on, 127.0.0.1
/// @param port 3000; 0 for a free one
/// @param instances event loops that share the port: one per core, or fewer if the heap is small
/// @param limits sizes, counts and times
/// @param streams limits of event streams
/// @param perAddress rate limit of one user, 200/s and 1 000 at once
/// @param perIp rate limit of one IPv4 address or IPv6 /64, 2 000/s and 10 000 at once
/// @param ipBytesPerDay what one such address may write at an open node, 200 MB; 0 for no limit
/// @param trustForwardedFor whether the last entry of X-Forwarded-For is the client's address, off;
///   only safe behind a proxy that appends it
/// @param corsOrigins origins whose pages may call the API, `*` for all; none: all, or only this
///   machine's if the server [is local][#isLocal]
/// @param otherNodes where clients go on when this node fails, unless it is private; none
/// @param showPeers whether `GET /node` shows the peers' identities to everybody; off
/// @param operations a separate port for metrics and health; null to serve no metrics
/// @param https a second port, with TLS; off
/// @param pool what a node in a pool or behind a load balancer needs; nothing
public record HttpOptions(
    boolean listens,
    Access access,
    String host,
    int port,
    int instances,
    HttpLimits limits,
    EventStreamLimits streams,
    RateLimit perAddress,
    RateLimit perIp,
    long ipBytesPerDay,
    boolean trustForwardedFor,
    List<String> corsOrigins,
    List<OtherNode> otherNodes,
    boolean showPeers,
    @Nullable OperationsListener operations,
    HttpsOptions https,
    PoolOptions pool) {

  private static final long INSTANCE_HEAP = 64 << 20;

  /// The separate port for health and metrics; 0 for a free one.
  public record OperationsListener(String host, int port) {

    public OperationsListener {
      checkPort(port);
    }
  }

  public HttpOptions {
    checkPort(port);
    if (instances < 1) {
      throw new IllegalArgumentException("instances must be at least 1");
    }
    if (ipBytesPerDay < 0) {
      throw new IllegalArgumentException("ipBytesPerDay must not be negative");
    }
    corsOrigins = List.copyOf(corsOrigins);
    otherNodes = List.copyOf(otherNodes);
  }

  public static HttpOptions defaults() {
    return new HttpOptions(
        true,
        Access.LOCAL,
        "127.0.0.1",
        3000,
        instancesByDefault(),
        HttpLimits.defaults(),
        EventStreamLimits.defaults(),
        new RateLimit(200, 1_000),
        new RateLimit(2_000, 10_000),
        200_000_000,
        false,
        List.of(),
        List.of(),
        false,
        null,
        HttpsOptions.OFF,
        PoolOptions.NONE);
  }

  /// Returns the default number of event loops: one per core, or fewer if the heap is too small for
  /// their responses.
  private static int instancesByDefault() {
    Runtime java = Runtime.getRuntime();
    return (int)
        Math.max(1, Math.min(java.availableProcessors(), java.maxMemory() / INSTANCE_HEAP));
  }

  /// Whether the server serves only programs on this machine, without a proxy.
  public boolean isLocal() {
    return LocalMachine.isHost(host) && !trustForwardedFor && !https.isOn();
  }

  /// Whether there is any port for the API, with or without TLS.
  boolean hasPort() {
    return listens || https.isOn();
  }

  /// Whether the metrics have a listener that other machines can reach.
  public boolean exposesMetrics() {
    return operations != null && !LocalMachine.isHost(operations.host());
  }

  public HttpOptions listenOn(String host, int port) {
    return with(copy -> {
      copy.listens = true;
      copy.host = host;
      copy.port = port;
    });
  }

  /// Returns options without an HTTP listener, for an API that an application mounts on its own
  /// server.
  public HttpOptions withoutPort() {
    return with(copy -> copy.listens = false);
  }

  public HttpOptions withAccess(Access access) {
    return with(copy -> copy.access = access);
  }

  public HttpOptions withInstances(int instances) {
    return with(copy -> copy.instances = instances);
  }

  public HttpOptions withLimits(HttpLimits limits) {
    return with(copy -> copy.limits = limits);
  }

  public HttpOptions withRates(RateLimit perAddress, RateLimit perIp) {
    return with(copy -> {
      copy.perAddress = perAddress;
      copy.perIp = perIp;
    });
  }

  public HttpOptions withOperations(OperationsListener operations) {
    return with(copy -> copy.operations = operations);
  }

  public HttpOptions withHttps(HttpsOptions https) {
    return with(copy -> copy.https = https);
  }

  private static void checkPort(int port) {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("port must be 0 to 65535");
    }
  }

  private HttpOptions with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.toOptions();
  }

  /// A mutable copy of the options, for the `with` methods.
  private final class Copy {
    boolean listens = listens();
    Access access = access();
    String host = host();
    int port = port();
    int instances = instances();
    HttpLimits limits = limits();
    EventStreamLimits streams = streams();
    RateLimit perAddress = perAddress();
    RateLimit perIp = perIp();
    long ipBytesPerDay = ipBytesPerDay();
    boolean trustForwardedFor = trustForwardedFor();
    List<String> corsOrigins = corsOrigins();
    List<OtherNode> otherNodes = otherNodes();
    boolean showPeers = showPeers();
    @Nullable OperationsListener operations = operations();
    HttpsOptions https = https();
    PoolOptions pool = pool();

    HttpOptions toOptions() {
      return new HttpOptions(
          listens,
          access,
          host,
          port,
          instances,
          limits,
          streams,
          perAddress,
          perIp,
          ipBytesPerDay,
          trustForwardedFor,
          corsOrigins,
          otherNodes,
          showPeers,
          operations,
          https,
          pool);
    }
  }
}
