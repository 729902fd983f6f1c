package dev.parley.client;

import dev.parley.client.http.HttpTransport;
import dev.parley.client.http.HttpTransport.Response;
import dev.parley.client.http.SignedRequests;
import dev.parley.client.http.VertxHttp;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;

/// The connections of a client that a test steers. All requests go through a proxy, and the test
/// decides when a pause is over.
public final class SteeredHttp implements HttpTransport.Http {

  private final String proxy;
  private final LongFunction<Future<Void>> pauses;
  private final AtomicInteger running = new AtomicInteger();
  private final ParleyClientImpl client;
  private HttpTransport.Http real;

  /// @param proxy gets a request for `http://HOST/PATH` with `/HOST/PATH` appended
  public SteeredHttp(
      Vertx vertx, ClientOptions options, String proxy, LongFunction<Future<Void>> pauses) {
    this.proxy = proxy;
    this.pauses = pauses;
    SignedRequests requests =
        new SignedRequests(
            nodes -> {
              real = new VertxHttp(vertx, options, nodes);
              return this;
            },
            options);
    this.client = new ParleyClientImpl(vertx, requests);
  }

  public ParleyClientImpl client() {
    return client;
  }

  /// Whether the client only waits for pauses and events. Ask on the event loop.
  public boolean isIdle() {
    // In this order, since a procedure starts a request before it waits.
    return client.procedures().isIdle() && running.get() == 0;
  }

  @Override
  public Future<Response> send(
      URI node, String method, String path, Map<String, String> headers, byte[] body) {
    return counted(real.send(atProxy(node), method, path, headers, body));
  }

  @Override
  public Future<Response> transfer(
      URI node, String method, String path, Map<String, String> headers, byte[] body) {
    return counted(real.transfer(atProxy(node), method, path, headers, body));
  }

  @Override
  public Future<HttpClientResponse> open(
      URI node, String path, Map<String, String> headers, Duration held) {
    return counted(real.open(atProxy(node), path, headers, held));
  }

  @Override
  public <T> Future<T> compute(Callable<T> work) {
    return counted(real.compute(work));
  }

  @Override
  public Future<Void> pause(long ms) {
    return pauses.apply(ms);
  }

  @Override
  public Future<Void> close() {
    return real.close();
  }

  private URI atProxy(URI node) {
    return URI.create(proxy + "/" + node.getRawAuthority());
  }

  private <T> Future<T> counted(Future<T> work) {
    running.incrementAndGet();
    return work.onComplete(_ -> running.decrementAndGet());
  }
}
