package dev.parley.node.certificates;

import dev.parley.base.netty.Channels;
import dev.parley.base.netty.ExclusiveAddress;
import dev.parley.node.http.server.ConnectionSettings;
import dev.parley.node.http.server.FormerUrls;
import dev.parley.node.http.server.RequestDecoder;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.tracing.TracingPolicy;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// The server on port 80, which serves ACME HTTP-01 challenges and redirects all other requests to
/// HTTPS.
final class RedirectServer {

  static final int MAX_CONNECTIONS = 128;

  private static final long CONNECTION_MS = 10_000;
  private static final String CHALLENGES = "/.well-known/acme-challenge/";
  private static final Pattern PATH = Pattern.compile("/[!-~]*");

  private final Vertx vertx;
  private final String origin;
  private final FormerUrls former;
  private final Set<HttpConnection> connections = new LinkedHashSet<>();
  private volatile Map<String, String> answers = Map.of();

  /// @param origin where to send people, such as `https://chat.example.org`. A request's Host
  ///   header only chooses a former name instead, so nobody can make the node redirect to another
  ///   site.
  RedirectServer(Vertx vertx, String origin, FormerUrls former) {
    this.vertx = vertx;
    this.origin = origin;
    this.former = former;
  }

  /// Listens until the calling verticle is undeployed, and returns the port.
  Future<Integer> listen(String host, int port) {
    HttpServer server =
        vertx
            .createHttpServer(
                new HttpServerOptions()
                    .setHttp2ClearTextEnabled(false)
                    .setTracingPolicy(TracingPolicy.IGNORE))
            .connectionHandler(this::admit)
            .exceptionHandler(_ -> {})
            .requestHandler(this::answer);
    return ExclusiveAddress.listen(vertx, server, host, port).map(HttpServer::actualPort);
  }

  /// Sets the responses to challenges, by token. Thread-safe.
  void answerChallenges(Map<String, String> byToken) {
    answers = byToken;
  }

  /// Evicts the oldest connection at the limit, so that idle ones cannot block ACME validation.
  private void admit(HttpConnection connection) {
    ConnectionSettings.accepted(Channels.of(connection));
    RequestDecoder.install(connection, new HttpDecoderConfig());
    if (connections.size() >= MAX_CONNECTIONS) {
      HttpConnection oldest = connections.iterator().next();
      connections.remove(oldest);
      oldest.close();
    }
    connections.add(connection);
    long timer = vertx.setTimer(CONNECTION_MS, _ -> connection.close());
    connection.exceptionHandler(_ -> {});
    connection.closeHandler(_ -> {
      vertx.cancelTimer(timer);
      connections.remove(connection);
    });
  }

  private void answer(HttpServerRequest request) {
    HttpServerResponse response = request.response().putHeader(HttpHeaders.CONNECTION, "close");
    String path = PATH.matcher(request.uri()).matches() ? request.uri() : "/";
    if (path.startsWith(CHALLENGES)) {
      String answer = answers.get(path.substring(CHALLENGES.length()));
      response.setStatusCode(answer == null ? 404 : 200).end(answer == null ? "" : answer);
    } else {
      response.setStatusCode(308).putHeader(HttpHeaders.LOCATION, originFor(request) + path).end();
    }
    request.connection().close();
  }

  /// Chooses the redirect target. A former domain is kept, since the browser may store an account
  /// under that origin.
  private String originFor(HttpServerRequest request) {
    HostAndPort asked = request.authority();
    if (asked == null || asked.host().equalsIgnoreCase(URI.create(origin).getHost())) {
      return origin;
    }
    return former.all().stream()
        .filter(url -> url.getHost().equalsIgnoreCase(asked.host()))
        .map(url -> "https://" + url.getRawAuthority())
        .findFirst()
        .orElse(origin);
  }
}
