package org.example.app;

import io.vertx.ext.web.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Who is logged in, by session id. A real application has this table in its database.
 *
 * <p>The user is not a value in the session, because a request in flight writes its session back to
 * the store, and would so undo the deletion of a stolen one.
 */
final class Logins {

  /** The lifetime is absolute, since an open chat keeps its session alive. */
  private static final Duration LIFETIME = Duration.ofHours(12);

  private record Login(String userId, Instant end) {

    boolean hasExpired() {
      return Instant.now().isAfter(end);
    }
  }

  private final Map<String, Login> bySession = new ConcurrentHashMap<>();

  void logIn(Session session, String userId) {
    bySession.remove(session.id());
    bySession.values().removeIf(Login::hasExpired);
    // A new session id prevents session fixation.
    bySession.put(session.regenerateId().id(), new Login(userId, Instant.now().plus(LIFETIME)));
  }

  void logOut(Session session) {
    bySession.remove(session.id());
    session.destroy();
  }

  /** Returns the id of the logged-in user, or null. */
  String userId(Session session) {
    Login login = bySession.get(session.id());
    return login == null || login.hasExpired() ? null : login.userId();
  }
}
