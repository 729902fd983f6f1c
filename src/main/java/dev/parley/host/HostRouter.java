package dev.parley.host;

import dev.parley.node.http.authentication.Guard;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/// The routes in front of the node's: the web client's way to the login, and its keys.
///
/// @param description what the web client learns about the application and its network
record HostRouter(Sessions sessions, JsonObject description, String loginUrl) {

  /// The query with which the web client loads its page when it needs a login.
  private static final String LOGIN_QUERY = "login";

  Router around(Vertx vertx, Router node, Guard guard) {
    Router router = Router.router(vertx);
    router.get("/").handler(this::redirectToLogin);
    router.get("/account").handler(this::sendAccount);
    router.route().handler(guard::attachTo);
    router.route().subRouter(node);
    return router;
  }

  private void redirectToLogin(RoutingContext routing) {
    if (LOGIN_QUERY.equals(routing.request().query())) {
      routing.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
      routing.redirect(loginUrl);
    } else {
      routing.next();
    }
  }

  private void sendAccount(RoutingContext routing) {
    HttpServerResponse response = routing.response();
    if (!isFetchOfOwnOrigin(routing.request())) {
      fail(
          response,
          HttpError.because(
              ErrorCode.FOREIGN_PAGE,
              "only a script of this origin gets a user's keys, over HTTPS or on localhost"));
      return;
    }
    sessions
        .userOf(routing)
        .onFailure(_ -> fail(response, Sessions.outage()))
        .onSuccess(user ->
            user.ifPresentOrElse(
                account -> send(response, 200, "application/json", json(account).encode()),
                () -> askForLogin(response)));
  }

  /// Checks the Fetch Metadata, which no script can forge. So the application's CORS policy cannot
  /// open the keys to another origin, and no link can put them on the screen.
  private static boolean isFetchOfOwnOrigin(HttpServerRequest request) {
    return "same-origin".equals(request.getHeader("Sec-Fetch-Site"))
        && "empty".equals(request.getHeader("Sec-Fetch-Dest"))
        && !"navigate".equals(request.getHeader("Sec-Fetch-Mode"));
  }

  private JsonObject json(HostedAccount account) {
    return description
        .copy()
        .put("key", account.privateKey().toHex())
        .put("secret", account.secret().toHex());
  }

  /// Responds with a 401 that lacks the node's headers, which the web client takes for a logout.
  static void askForLogin(HttpServerResponse response) {
    send(response, 401, "text/plain", "Log in to the application as the owner of this key.\n");
  }

  private static void fail(HttpServerResponse response, HttpError error) {
    send(response, error.code().status(), "application/problem+json", error.toJson().toString());
  }

  private static void send(HttpServerResponse response, int status, String type, String body) {
    // The client may have left, or a TimeoutHandler may have responded, during the session lookup.
    if (response.closed() || response.headWritten()) {
      return;
    }
    response
        .setStatusCode(status)
        .putHeader(HttpHeaders.CONTENT_TYPE, type)
        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
        .putHeader("X-Content-Type-Options", "nosniff")
        .end(body);
  }
}
