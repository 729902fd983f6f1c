package dev.parley.client;

import dev.parley.base.BaseUrl;
import dev.parley.base.HttpsProxy;
import dev.parley.base.Malformed;
import dev.parley.client.HttpTransport.Answer;
import dev.parley.protocol.Pieces;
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
import java.net.URI;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Sends requests concurrently with the Vert.x HTTP client. */
final class VertxHttp implements HttpTransport.Http {

  private static final int MAX_CONNECTIONS = 4;
  private static final int MAX_WAITING = 4_096;
  private static final int MAX_STREAMS = 64;

  private final Vertx vertx;
  private final HttpClient http;

  /** A separate client for event streams and files, so that messages don't wait for them. */
  private final HttpClient streams;

  private final ClientOptions options;

  VertxHttp(Vertx vertx, ClientOptions options) {
    this.vertx = vertx;
    this.options = options;
    HttpClientOptions settings =
        new HttpClientOptions()
            .setConnectTimeout((int) options.connectTimeout().toMillis())
            .setTcpNoDelay(true);
    PoolOptions pool =
        new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS).setMaxWaitQueueSize(MAX_WAITING);
    http = vertx.createHttpClient(settings, pool);
    streams = vertx.createHttpClient(settings, new PoolOptions().setHttp1MaxSize(MAX_STREAMS));
  }

  @Override
  public Future<Answer> send(
      URI node, String method, String path, Map<String, String> headers, byte[] body) {
    return exchange(
        http, node, target(node, method, path), headers, body, HttpTransport.MAX_ANSWER_BYTES);
  }

  @Override
  public Future<Answer> transfer(
      URI node, String method, String path, Map<String, String> headers, byte[] body) {
    return exchange(streams, node, target(node, method, path), headers, body, Pieces.PIECE_BYTES);
  }

  private Future<Answer> exchange(
      HttpClient client,
      URI node,
      RequestOptions target,
      Map<String, String> headers,
      byte[] body,
      int maxBytes) {
    long timeout = options.nodeTimeout().toMillis();
    return request(client, node, target.setIdleTimeout(timeout))
        .compose(
            request -> send(request, headers, body).compose(answer -> collect(answer, maxBytes)))
        .timeout(timeout, TimeUnit.MILLISECONDS);
  }

  @Override
  public Future<HttpClientResponse> open(URI node, String path, Map<String, String> headers) {
    long timeout = options.nodeTimeout().toMillis();
    return request(streams, node, target(node, "GET", path).setConnectTimeout(timeout))
        .compose(
            request ->
                send(request, headers, null)
                    .map(HttpClientResponse::pause)
                    .timeout(timeout, TimeUnit.MILLISECONDS)
                    .onFailure(failure -> request.reset()));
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

  /**
   * Returns the client's own future, which continues on the connection's event loop. On another
   * thread, a response could end before its handlers are set.
   */
  private static Future<HttpClientRequest> request(
      HttpClient client, URI node, RequestOptions target) {
    try {
      HttpsProxy.forUrl(node).map(VertxHttp::options).ifPresent(target::setProxyOptions);
    } catch (Malformed e) {
      return Future.failedFuture(e);
    }
    return client.request(target);
  }

  private static ProxyOptions options(HttpsProxy proxy) {
    return new ProxyOptions()
        .setHost(proxy.host())
        .setPort(proxy.port())
        .setUsername(proxy.user())
        .setPassword(proxy.password());
  }

  private static Future<HttpClientResponse> send(
      HttpClientRequest request, Map<String, String> headers, byte[] body) {
    headers.forEach(request::putHeader);
    return body == null ? request.send() : request.send(Buffer.buffer(body));
  }

  static Future<Answer> collect(HttpClientResponse response, int maxBytes) {
    Promise<Answer> answer = Promise.promise();
    Buffer body = Buffer.buffer();
    response.exceptionHandler(answer::tryFail);
    response.handler(
        chunk -> {
          if (body.length() + chunk.length() > maxBytes) {
            answer.tryFail(new UntrustedAnswerException("it is endless"));
            response.request().reset();
          } else {
            body.appendBuffer(chunk);
          }
        });
    response.endHandler(
        end ->
            answer.tryComplete(
                new Answer(response.statusCode(), response.getHeader("Date"), body.getBytes())));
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
    return http.close().eventually(streams::close);
  }
}
