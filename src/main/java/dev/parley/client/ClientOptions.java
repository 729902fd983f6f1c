package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.client.http.NodeList;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.records.SigningString;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/// Options of a [ParleyClient].
@Stable
public final class ClientOptions {

  private final List<URI> nodes;
  private final SigningKey key;
  private final int signatureVersion;
  private final Duration connectTimeout;
  private final Duration requestTimeout;
  private final InstantSource clock;
  private final Duration maxClockCorrection;
  private final Duration retry;

  private ClientOptions(
      List<URI> nodes,
      SigningKey key,
      int signatureVersion,
      Duration connectTimeout,
      Duration requestTimeout,
      InstantSource clock,
      Duration maxClockCorrection,
      Duration retry) {
    this.nodes = List.copyOf(nodes);
    if (nodes.isEmpty() || nodes.size() > NodeList.MAX_NODES) {
      throw new IllegalArgumentException("a client needs 1 to " + NodeList.MAX_NODES + " nodes");
    }
    nodes.forEach(ClientOptions::requireBase);
    if (signatureVersion != SigningString.PLAIN
        && signatureVersion != SigningString.PERSONAL_SIGN) {
      throw new IllegalArgumentException("the signature version must be 1 or 2");
    }
    this.key = key;
    this.signatureVersion = signatureVersion;
    this.connectTimeout = connectTimeout;
    this.requestTimeout = requestTimeout;
    this.clock = clock;
    this.maxClockCorrection = maxClockCorrection;
    this.retry = retry;
  }

  /// Returns the default options for a single node.
  public static ClientOptions of(URI node, SigningKey key) {
    return of(List.of(node), key);
  }

  /// Defaults: plain signatures, 5 s to connect, 30 s to respond, and the system clock with a
  /// correction of at most 2 hours. That is enough for a clock that missed daylight saving time.
  public static ClientOptions of(List<URI> nodes, SigningKey key) {
    return new ClientOptions(
        nodes,
        key,
        SigningString.PLAIN,
        Duration.ofSeconds(5),
        Duration.ofSeconds(30),
        InstantSource.system(),
        Duration.ofHours(2),
        Duration.ZERO);
  }

  public ClientOptions withSignatureVersion(int signatureVersion) {
    return new ClientOptions(
        nodes,
        key,
        signatureVersion,
        connectTimeout,
        requestTimeout,
        clock,
        maxClockCorrection,
        retry);
  }

  public ClientOptions withTimeouts(Duration connectTimeout, Duration requestTimeout) {
    return new ClientOptions(
        nodes,
        key,
        signatureVersion,
        connectTimeout,
        requestTimeout,
        clock,
        maxClockCorrection,
        retry);
  }

  public ClientOptions withClock(InstantSource clock) {
    return new ClientOptions(
        nodes,
        key,
        signatureVersion,
        connectTimeout,
        requestTimeout,
        clock,
        maxClockCorrection,
        retry);
  }

  public ClientOptions withMaxClockCorrection(Duration maxClockCorrection) {
    return new ClientOptions(
        nodes,
        key,
        signatureVersion,
        connectTimeout,
        requestTimeout,
        clock,
        maxClockCorrection,
        retry);
  }

  /// Retries each request with backoff for up to this duration while the nodes are unreachable or
  /// busy. Retries are idempotent. By default, a request is repeated only at once, such as after a
  /// lost connection, and fails when each node has been tried.
  public ClientOptions withRetry(Duration retry) {
    return new ClientOptions(
        nodes,
        key,
        signatureVersion,
        connectTimeout,
        requestTimeout,
        clock,
        maxClockCorrection,
        retry);
  }

  private static void requireBase(URI url) {
    boolean http = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
    if (!http
        || url.getHost() == null
        || url.getRawQuery() != null
        || url.getRawFragment() != null
        || url.getRawPath().contains("//")) {
      throw new IllegalArgumentException(
          "the node's address must look like http://host:port or https://host/path, not " + url);
    }
  }

  /// Returns the base URLs of the nodes. The client uses the first, and fails over to the next.
  public List<URI> nodes() {
    return nodes;
  }

  /// Returns the user's key, which signs all requests.
  public SigningKey key() {
    return key;
  }

  /// Returns the signature version: 1 for plain, 2 for Ethereum's `personal_sign`.
  public int signatureVersion() {
    return signatureVersion;
  }

  public Duration connectTimeout() {
    return connectTimeout;
  }

  /// Returns the timeout for a whole request, including its response. It is divided among the
  /// nodes.
  public Duration requestTimeout() {
    return requestTimeout;
  }

  /// Returns the clock from which requests and records get their signed time.
  public InstantSource clock() {
    return clock;
  }

  /// Returns the limit for correcting the signed time by the node's clock, after a node has refused
  /// it. A dishonest node can shift the user's signed times by this much, and delay the erasure of
  /// expired messages for as long.
  public Duration maxClockCorrection() {
    return maxClockCorrection;
  }

  /// Returns how long a request is retried; see [#withRetry].
  public Duration retry() {
    return retry;
  }
}
