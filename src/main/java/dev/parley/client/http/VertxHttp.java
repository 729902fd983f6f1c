package dev.parley.client.http;

import dev.parley.base.BaseUrl;
import dev.parley.base.HttpsProxy;
import dev.parley.base.MalformedException;
import dev.parley.base.VertxVersion;
import dev.parley.base.async.HttpClients;
import dev.parley.base.netty.Routes;
import dev.parley.client.ClientOptions;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.http.HttpTransport.Response;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ProxyOptions;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends requests concurrently with the Vert.x HTTP client.
public final class VertxHttp implements HttpTransport.Http {

  /// Each connection carries one request at a time. So many are needed for a user's default rate
  /// limit, 200 requests a second, at a round trip of 150 ms. They are opened on demand.
  private static final int MAX_CONNECTIONS = 32;

  private static final int MAX_WAITING = 4_096;
  private static final int MAX_STREAMS = 64;

  private final Vertx vertx;
  private final HttpClient http;

  /// A separate client for event streams and files, so that messages don't wait for them.
  private final HttpClient streams;

  private final ClientOptions options;
  private final HangWatch hangs;

  public VertxHttp(Vertx vertx, ClientOptions options, NodeList nodes) {
    if (VertxVersion.PROBLEM != null) {
      throw new IllegalStateException(VertxVersion.PROBLEM);
    }
    this.vertx = vertx;
    this.options = options;
    HttpClientOptions settings =
        new HttpClientOptions()
            .setConnectTimeout((int) options.connectTimeout().toMillis())
            .setKeepAliveTimeout(HttpClients.KEEP_ALIVE_SECONDS)
            .setTcpNoDelay(true);
    PoolOptions pool =
        new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS).setMaxWaitQueueSize(MAX_WAITING);
    http = vertx.createHttpClient(settings, pool);
    streams = vertx.createHttpClient(settings, new PoolOptions().setHttp1MaxSize(MAX_STREAMS));
    hangs =
        new HangWatch(
            vertx,
            nodes,
            Timeouts.unresponsive(options),
            node -> transfer(node, "GET", "/node", Map.of(), null));
  }

  @Override
  public Future<Response> send(
      URI node, String method, String path, Map<String, String> headers, byte @Nullable [] body) {
    long timeoutMs = Timeouts.perNode(options).toMillis();
    return exchange(
        request(http, node, target(node, method, path)),
        timeoutMs,
        request ->
            send(hangs.watch(node, request), headers, body)
                .compose(answer -> collect(answer, HttpTransport.MAX_RESPONSE_BYTES)));
  }

  /// A transfer is exempt from hang detection, since it may legitimately be slow.
  @Override
  public Future<Response> transfer(
      URI node, String method, String path, Map<String, String> headers, byte @Nullable [] body) {
    long timeoutMs = Timeouts.transfer(options).toMillis();
    long idleMs = Timeouts.perNode(options).toMillis();
    // The progress of an upload cannot be seen, since the system's buffers take all of it at once.
    RequestOptions target =
        target(node, method, path).setIdleTimeout(body == null ? idleMs : timeoutMs);
    return exchange(
        request(streams, node, target),
        timeoutMs,
        request -> send(request, headers, body).compose(answer -> collectPiece(answer, idleMs)));
  }

  /// Resets a request that times out, so that it does not compete with its retry.
  private static Future<Response> exchange(
      Future<HttpClientRequest> connected,
      long timeoutMs,
      Function<HttpClientRequest, Future<Response>> send) {
    return connected
        .compose(send)
        .timeout(timeoutMs, TimeUnit.MILLISECONDS)
        .onFailure(_ -> connected.onSuccess(HttpClientRequest::reset));
  }

  /// Fails when the bytes stop coming. The idle timeout of Vert.x ends with the headers.
  private Future<Response> collectPiece(HttpClientResponse response, long idleMs) {
    AtomicBoolean hasAdvanced = new AtomicBoolean();
    long timer =
        vertx.setPeriodic(
            idleMs,
            _ -> {
              if (!hasAdvanced.getAndSet(false)) {
                response.request().reset(0, new TimeoutException("the response has stalled"));
              }
            });
    return collect(response, Pieces.PIECE_BYTES, () -> hasAdvanced.set(true))
        .onComplete(_ -> vertx.cancelTimer(timer));
  }

  @Override
  public Future<HttpClientResponse> open(
      URI node, String path, Map<String, String> headers, Duration held) {
    long timeout = Timeouts.perNode(options).toMillis();
    return request(streams, node, target(node, "GET", path).setConnectTimeout(timeout))
        .compose(request ->
            send(hangs.watch(node, request), headers, null)
                .map(HttpClientResponse::pause)
                .timeout(timeout + held.toMillis(), TimeUnit.MILLISECONDS)
                .onFailure(_ -> request.reset()));
  }

  private static RequestOptions target(URI node, String method, String path) {
    boolean https = "https".equals(node.getScheme());
    int port = node.getPort();
    return new RequestOptions()
        .setMethod(HttpMethod.valueOf(method))
        .setSsl(https)
        .setHost(node.getHost())
        .setPort(port >= 0 ? port : https ? 443 : 80)
        .setURI(BaseUrl.prefix(node) + path);
  }

  /// Returns the client's own future, which continues on the connection's event loop. On another
  /// thread, a response could end before its handlers are set.
  private Future<HttpClientRequest> request(HttpClient client, URI node, RequestOptions target) {
    try {
      HttpsProxy.forUrl(node).map(VertxHttp::options).ifPresent(target::setProxyOptions);
    } catch (MalformedException e) {
      return Future.failedFuture(e);
    }
    return client.request(target).recover(failure -> reroute(client, target, failure));
  }

  /// Connects to another address of the node if this machine has no route to the first. A missing
  /// route fails at once, so only the machines that need this lookup wait for it.
  private Future<HttpClientRequest> reroute(
      HttpClient client, RequestOptions target, Throwable failure) {
    // A refusal and a timeout are ConnectExceptions: there was a route.
    boolean lacksRoute =
        failure instanceof SocketException && !(failure instanceof ConnectException);
    if (!lacksRoute || target.getProxyOptions() != null) {
      return Future.failedFuture(failure);
    }
    return compute(() -> Routes.resolve(target.getHost()))
        .compose(ip -> client.request(target.setServer(Routes.server(ip, target.getPort()))));
  }

  private static ProxyOptions options(HttpsProxy proxy) {
    return new ProxyOptions()
        .setHost(proxy.host())
        .setPort(proxy.port())
        .setUsername(proxy.user())
        .setPassword(proxy.password());
  }

  private static Future<HttpClientResponse> send(
      HttpClientRequest request, Map<String, String> headers, byte @Nullable [] body) {
    headers.forEach(request::putHeader);
    return body == null ? request.send() : request.send(Buffer.buffer(body));
  }

  static Future<Response> collect(HttpClientResponse response, int maxBytes) {
    return collect(response, maxBytes, () -> {});
  }

  private static Future<Response> collect(
      HttpClientResponse response, int maxBytes, Runnable onChunk) {
    Promise<Response> answer = Promise.promise();
    Buffer body = Buffer.buffer();
    response.exceptionHandler(answer::tryFail);
    response.handler(chunk -> {
      onChunk.run();
      if (body.length() + chunk.length() > maxBytes) {
        answer.tryFail(new UntrustedResponseException("it exceeds the size limit"));
        response.request().reset();
      } else {
        body.appendBuffer(chunk);
      }
    });
    response.endHandler(_ ->
        answer.tryComplete(
            new Response(
                response.statusCode(),
                response.getHeader(HttpTransport.NODE_TIME),
                response.getHeader(HttpTransport.WRITTEN),
                body.getBytes())));
    response.resume();
    return answer.future();
  }

  @Override
  public <T> Future<T> compute(Callable<T> work) {
    return vertx.executeBlocking(work, false);
  }

  @Override
  public Future<Void> pause(long ms) {
    return vertx.timer(ms);
  }

  @Override
  public Future<Void> close() {
    return HttpClients.close(http).eventually(() -> HttpClients.close(streams));
  }

  /// A failure detector that distinguishes a hanging node from a slow request. When a response is
  /// late, it probes the node. If the probe times out too, it aborts all requests and streams
  /// there, so that they fail over. Thread-safe.
  private static final class HangWatch {

    private final Vertx vertx;
    private final NodeList nodes;
    private final Duration timeout;
    private final Function<URI, Future<?>> probe;
    private final Map<HttpClientRequest, URI> open = new ConcurrentHashMap<>();
    private final Set<URI> probed = ConcurrentHashMap.newKeySet();
    private volatile long quietUntilNanos = System.nanoTime();

    /// @param timeout see [Timeouts#unresponsive]
    HangWatch(Vertx vertx, NodeList nodes, Duration timeout, Function<URI, Future<?>> probe) {
      this.vertx = vertx;
      this.nodes = nodes;
      this.timeout = timeout;
      this.probe = probe;
    }

    /// Watches a request until its response has ended. Call it on the request's event loop.
    HttpClientRequest watch(URI node, HttpClientRequest request) {
      open.put(request, node);
      request.response().compose(HttpClientResponse::end).onComplete(_ -> open.remove(request));
      if (nodes.hasSeveral()) {
        long timer = vertx.setTimer(halfMs(), _ -> check(node));
        request.response().onComplete(_ -> vertx.cancelTimer(timer));
      }
      return request;
    }

    private long halfMs() {
      return Math.max(1, timeout.toMillis() / 2);
    }

    private void check(URI node) {
      if (System.nanoTime() - quietUntilNanos < 0 || !probed.add(node)) {
        return;
      }
      probe
          .apply(node)
          .timeout(halfMs(), TimeUnit.MILLISECONDS)
          .onComplete(answer -> {
            probed.remove(node);
            if (answer.cause() instanceof TimeoutException) {
              giveUp(node);
            }
          });
    }

    private void giveUp(URI node) {
      // Suspends hang detection for the next node, since this device's own connection may be the
      // slow part.
      quietUntilNanos = System.nanoTime() + timeout.toNanos();
      open.forEach((request, at) -> {
        if (at.equals(node)) {
          request.reset(0, new TimeoutException("the request timed out"));
        }
      });
    }
  }
}
