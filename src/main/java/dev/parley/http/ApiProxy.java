package dev.parley.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A reverse proxy for the API of a node that is not trusted: its answers reach a page that holds
 * keys, so only data passes, and only headers that the page reads.
 */
final class ApiProxy {

  private static final int CONNECT_MS = 5_000;

  /** Nothing that works is silent for so long: event streams have heartbeats. */
  private static final int SILENCE_MS = 60_000;

  private static final Set<String> DATA =
      Set.of("application/json", "application/problem+json", "text/event-stream", "text/plain");

  /** What pages may send to a node, without the code that only this machine must know. */
  private static final List<String> SENT =
      List.of((Credentials.ALLOWED_HEADERS + ", Accept-Encoding, Content-Length").split(", "))
          .stream()
          .filter(name -> !name.equals("X-Page-Code"))
          .toList();

  /** The page learns the node's time from the date. */
  private static final List<String> RETURNED =
      List.of(
          "Content-Type",
          "Content-Encoding",
          "Date",
          "Retry-After",
          "X-Request-Id",
          "RateLimit",
          "RateLimit-Policy");

  private final HttpClient http;
  private final RequestOptions node;

  /**
   * @param node {@code http://host:port} or {@code https://host:port}
   * @param connections at most so many calls at once
   */
  ApiProxy(Vertx vertx, URI node, int connections) {
    boolean https = "https".equals(node.getScheme());
    HttpClientOptions options =
        new HttpClientOptions()
            .setConnectTimeout(CONNECT_MS)
            .setIdleTimeout(SILENCE_MS)
            .setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
    this.http = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(connections));
    this.node =
        new RequestOptions()
            .setSsl(https)
            .setHost(node.getHost())
            .setPort(node.getPort() >= 0 ? node.getPort() : https ? 443 : 80);
  }

  /** Passes a request on, and its answer back, each at the pace of its reader. */
  void forward(HttpExchange exchange) {
    HttpServerRequest request = exchange.request().pause();
    String query = request.query() == null ? "" : "?" + request.query();
    RequestOptions target =
        new RequestOptions(node).setMethod(request.method()).setURI(request.path() + query);
    http.request(target)
        .compose(call -> send(call, request))
        .onSuccess(answer -> exchange.run(() -> answer(exchange, answer)))
        .onFailure(away -> exchange.run(() -> refuse(exchange, "the node does not answer")));
  }

  private static Future<HttpClientResponse> send(
      HttpClientRequest call, HttpServerRequest request) {
    // A page that goes away ends the call, also an event stream.
    request.response().closeHandler(gone -> call.reset());
    if (request.response().closed()) {
      return call.reset().compose(done -> Future.failedFuture("nobody waits for the answer"));
    }
    for (String name : SENT) {
      String value = request.getHeader(name);
      if (value != null) {
        call.putHeader(name, value);
      }
    }
    if (BodyReader.hasBody(request)) {
      return call.send(request);
    }
    request.resume();
    return call.send();
  }

  private static void answer(HttpExchange exchange, HttpClientResponse answer) {
    if (!isData(answer)) {
      answer.request().reset();
      refuse(exchange, "what answers is no node");
      return;
    }
    exchange.begin(answer.statusCode());
    HttpServerResponse response = exchange.response();
    response.putHeader(HttpHeaders.CACHE_CONTROL, HttpExchange.NO_STORE);
    for (String name : RETURNED) {
      String value = answer.getHeader(name);
      if (value != null) {
        response.putHeader(name, value);
      }
    }
    answer
        .pipe()
        .endOnFailure(false)
        .to(response)
        .onComplete(end -> finish(exchange.request(), end.succeeded()));
  }

  /** Whether an answer is one of the API: no redirect, no page, nothing that a browser runs. */
  private static boolean isData(HttpClientResponse answer) {
    int status = answer.statusCode();
    String type = answer.getHeader(HttpHeaders.CONTENT_TYPE);
    return (status == 200 || status == 201 || status == 202 || status >= 400)
        && type != null
        && DATA.contains(type.split(";", 2)[0].trim());
  }

  /** An answer that was cut off must not look complete. */
  private static void finish(HttpServerRequest request, boolean complete) {
    if (!complete) {
      ConnectionSettings.abort(request.connection());
    } else if (!request.isEnded()) {
      request.connection().close();
    }
  }

  /** Without the code of an error of a node, clients see that none has answered, and try again. */
  private static void refuse(HttpExchange exchange, String reason) {
    exchange.request().resume();
    exchange.response().putHeader(HttpHeaders.CONTENT_TYPE, "text/plain");
    exchange.end(502, Buffer.buffer(reason + "\n"));
  }
}
