package org.example.app;

import io.vertx.core.http.Cookie;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.SessionHandler;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Who is logged in, by session id. A real application has this table in its database.
///
/// The user is not a value in the session, because a request in flight writes its session back to
/// the store, and would so undo the deletion of a stolen one.
final class Logins {

  /// The lifetime is absolute, since an open chat keeps its session alive.
  private static final Duration LIFETIME = Duration.ofHours(12);

  private record Login(String userId, Instant end) {

    boolean hasExpired() {
      return Instant.now().isAfter(end);
    }
  }

  private final Map<String, Login> bySession = new ConcurrentHashMap<>();

  void logIn(RoutingContext context, String userId) {
    bySession.remove(sessionId(context));
    bySession.values().removeIf(Login::hasExpired);
    // A new session id prevents session fixation.
    bySession.put(context.session().regenerateId().value(), new Login(userId, Instant.now().plus(LIFETIME)));
  }

  void logOut(RoutingContext context) {
    bySession.remove(sessionId(context));
    context.session().destroy();
  }

  /// Returns the id of the logged-in user, or null.
  String userId(RoutingContext context) {
    Login login = bySession.get(sessionId(context));
    return login == null || login.hasExpired() ? null : login.userId();
  }

  /// Reads the cookie, since the session of a request in flight gets the id of the next login.
  private static String sessionId(RoutingContext context) {
    Cookie cookie = context.request().getCookie(SessionHandler.DEFAULT_SESSION_COOKIE_NAME);
    return cookie == null ? "" : cookie.getValue();
  }
}
