package dev.parley.node.site;

import dev.parley.base.BaseUrl;
import dev.parley.base.async.HttpClients;
import dev.parley.base.netty.Channels;
import dev.parley.node.http.request.Credentials;
import dev.parley.node.http.server.BodyReader;
import dev.parley.node.http.server.HttpExchange;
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

/// A reverse proxy for the API of an untrusted node. The responses reach the web client, which
/// holds keys, so the proxy forwards only data, and only the headers that the web client reads.
final class ApiProxy {

  private static final int CONNECT_MS = 5_000;

  /// Idle timeout. A working connection is never silent this long: event streams have heartbeats.
  private static final int SILENCE_MS = 60_000;

  private static final Set<String> DATA =
      Set.of("application/json", "application/problem+json", "text/event-stream", "text/plain");

  /// The content type of file pieces. Browsers offer it as a download, so it is forwarded only for
  /// signed file requests.
  private static final String PIECE = "application/octet-stream";

  /// The request headers to forward. The page code is left out: it must stay on this machine.
  private static final List<String> SENT =
      List.of((Credentials.ALLOWED_HEADERS + ", Accept-Encoding, Content-Length").split(", "))
          .stream()
          .filter(name -> !name.equals("X-Page-Code"))
          .toList();

  /// The response headers to forward. The web client needs the dates to learn the node's time.
  private static final List<String> RETURNED =
      List.of(
          "Content-Type",
          "Content-Encoding",
          "Date",
          "X-Date",
          "Retry-After",
          "X-Request-Id",
          "RateLimit",
          "RateLimit-Policy",
          "X-Written");

  private final HttpClient http;
  private final RequestOptions node;
  private final String prefix;

  /// @param node the address of the node, which may have a path
  /// @param connections the maximum number of concurrent calls
  ApiProxy(Vertx vertx, URI node, int connections) {
    boolean https = "https".equals(node.getScheme());
    HttpClientOptions options =
        new HttpClientOptions()
            .setConnectTimeout(CONNECT_MS)
            .setKeepAliveTimeout(HttpClients.KEEP_ALIVE_SECONDS)
            .setIdleTimeout(SILENCE_MS)
            .setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
    this.http = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(connections));
    this.prefix = BaseUrl.prefix(node);
    this.node =
        new RequestOptions()
            .setSsl(https)
            .setHost(node.getHost())
            .setPort(node.getPort() >= 0 ? node.getPort() : https ? 443 : 80);
  }

  Future<Void> close() {
    return HttpClients.close(http);
  }

  /// Forwards a request and its response, with backpressure in both directions.
  void forward(HttpExchange exchange) {
    HttpServerRequest request = exchange.request().pause();
    String query = request.query() == null ? "" : "?" + request.query();
    RequestOptions target =
        new RequestOptions(node)
            .setMethod(request.method())
            .setURI(prefix + request.path() + query);
    http.request(target)
        .compose(call -> send(call, request))
        .onSuccess(answer -> exchange.run(() -> answer(exchange, answer)))
        .onFailure(_ -> exchange.run(() -> refuse(exchange, "the node does not respond")));
  }

  private static Future<HttpClientResponse> send(
      HttpClientRequest call, HttpServerRequest request) {
    // If the web client disconnects, cancel the call, even if it is an event stream.
    request.response().closeHandler(_ -> call.reset());
    if (request.response().closed()) {
      return call.reset().compose(_ -> Future.failedFuture("the client has disconnected"));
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
    if (answer.statusCode() == 204) {
      exchange.end(204, null);
      return;
    }
    if (!isData(answer) && !isPiece(exchange.request(), answer)) {
      answer.request().reset();
      refuse(exchange, "the server is not a Parley node");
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

  /// Whether a response is API data, and not a redirect, a page or anything that a browser runs.
  private static boolean isData(HttpClientResponse answer) {
    int status = answer.statusCode();
    String type = answer.getHeader(HttpHeaders.CONTENT_TYPE);
    return (status == 200 || status == 201 || status == 202 || status >= 400)
        && type != null
        && DATA.contains(type.split(";", 2)[0].trim());
  }

  private static boolean isPiece(HttpServerRequest request, HttpClientResponse answer) {
    return request.path().startsWith("/files/")
        && Credentials.areIn(request.headers())
        && answer.statusCode() == 200
        && PIECE.equals(answer.getHeader(HttpHeaders.CONTENT_TYPE));
  }

  /// Aborts the connection if the response was truncated, so that it does not look complete.
  private static void finish(HttpServerRequest request, boolean complete) {
    if (!complete) {
      Channels.abort(request.connection());
    } else if (!request.isEnded()) {
      request.connection().close();
    }
  }

  /// Responds with 502 and no Parley error code, so clients know that no node answered, and retry.
  private static void refuse(HttpExchange exchange, String reason) {
    exchange.request().resume();
    exchange.response().putHeader(HttpHeaders.CONTENT_TYPE, "text/plain");
    exchange.end(502, Buffer.buffer(reason + "\n"));
  }
}
