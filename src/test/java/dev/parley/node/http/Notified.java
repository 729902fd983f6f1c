package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestUser.Reply;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/// A user with a browser that gets notifications, and a friend who writes to him.
record Notified(LocalPushService service, HttpTestUser user, HttpTestUser friend, String path) {

  static final String ENDPOINT = "https://" + LocalPushService.HOST;

  /// Returns when notifications come.
  static Notified at(LocalPushService service, HttpTestNode node, String path) {
    Notified notified =
        new Notified(
            service, new HttpTestUser(node), new HttpTestUser(node), path.replaceAll("\\?.*", ""));
    assertThat(subscribe(notified.user, ENDPOINT + path).status()).isEqualTo(200);
    assertThat(notified.user.send(notified.friend.address(), "hello").status()).isEqualTo(202);
    // The node follows a new subscriber a moment later. Each further message would cause a push
    // that is still under way when the test counts.
    await()
        .pollInterval(Duration.ofMillis(300))
        .until(() -> {
          boolean isFollowed = !notified.news().isEmpty() || notified.count() > 0;
          if (!isFollowed) {
            notified.write();
          }
          return isFollowed;
        });
    await().until(() -> notified.count() > 0);
    return notified;
  }

  static Reply subscribe(HttpTestUser user, String endpoint) {
    return user.signed("POST", "/push", new JsonObject(Map.of("endpoint", endpoint)).encode());
  }

  JsonArray subscriptions() {
    return user.get("/push").json().getJsonArray("subscriptions");
  }

  JsonArray news() {
    return user.get("/push").json().getJsonArray("news");
  }

  void mute(String json, Object... values) {
    assertThat(
            user.signed("PUT", "/push", String.format(Locale.ROOT, json, values).replace('\'', '"'))
                .status())
        .isEqualTo(200);
  }

  Reply write() {
    return friend.send(user.address(), "hi");
  }

  long count() {
    return service.count(path);
  }

  void writeAndAwait() {
    getsOneBy(this::write);
  }

  void getsOneBy(Runnable action) {
    long before = count();
    action.run();
    await().until(() -> count() > before);
  }

  /// Checks that an action brings no notification.
  ///
  /// @param marker gets some before and after it, which take the same way
  void getsNoneBy(Runnable action, Notified marker) {
    marker.writeAndAwait();
    marker.writeAndAwait();
    long before = count();
    action.run();
    marker.writeAndAwait();
    marker.writeAndAwait();
    assertThat(count()).isEqualTo(before);
  }
}
