package dev.parley.node.push;

import dev.parley.base.BoundedMap;
import dev.parley.node.bus.Notification;
import dev.parley.node.pool.Pool;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides which node of a pool sends a push. Every node sees every message, and asks the others
/// before it sends. A node objects if it has sent that push, or is asking too and goes first. A
/// dead node cannot object, so no leader has to be replaced. Thread-safe.
final class PushClaims {

  /// The size of the deduplication cache. An evicted push may be sent again by a node that receives
  /// its message late.
  private static final int MAX_REMEMBERED = 20_000;

  enum Verdict {
    SEND,
    /// Another node of the pool sends the push.
    TAKEN,
    /// The user has an event stream at another node, and may read the message there.
    ONLINE
  }

  private enum Claim {
    ASKING,
    SENT
  }

  /// The deduplication key of a push. Nodes may assign one message different HLC timestamps, so
  /// only an op is identified by its timestamp.
  private record Key(Address user, Hash chatOrMessage, long hlc) {

    static Key of(Address user, Notification notification) {
      return notification.id() == null
          ? new Key(user, notification.chat(), notification.hlc())
          : new Key(user, notification.id(), 0);
    }
  }

  private final String id = UUID.randomUUID().toString();
  private final Map<Key, Claim> claims = new BoundedMap<>(MAX_REMEMBERED);
  private final long startedMs;
  private final Pool pool;
  private final Subscriptions subscriptions;
  private final Predicate<Address> isThere;

  PushClaims(Pool pool, Subscriptions subscriptions, Predicate<Address> isThere, long startedMs) {
    this.startedMs = startedMs;
    this.pool = pool;
    this.subscriptions = subscriptions;
    this.isThere = isThere;
    pool.serve(Pool.Topic.NOTIFICATION, this::answer, () -> {});
  }

  /// Claims the right to send a push among the nodes of the pool.
  ///
  /// @param hasWaited whether the grace period for reading the message in an open client has passed
  Future<Verdict> claim(Address user, Notification notification, boolean hasWaited) {
    Key key = Key.of(user, notification);
    Claim earlier = pool == Pool.NONE ? Claim.SENT : begin(key);
    if (earlier != null) {
      // The node that has sent a push also repeats it after an edit.
      return Future.succeededFuture(earlier == Claim.SENT ? Verdict.SEND : Verdict.TAKEN);
    }
    JsonObject request =
        new JsonObject()
            .put("node", id)
            .put("late", isLate(notification))
            .put("user", user.toString())
            .put("waited", hasWaited)
            .put("cause", notification.cause().name())
            .put("chat", notification.chat().toHex())
            .put("dialog", notification.inDialog())
            .put("author", notification.author().toString())
            .put("id", notification.id() == null ? null : notification.id().toHex())
            .put("hlc", notification.hlc());
    return pool.broadcast(Pool.Topic.NOTIFICATION, request).map(answers -> end(key, answers));
  }

  private synchronized @Nullable Claim begin(Key key) {
    return claims.putIfAbsent(key, Claim.ASKING);
  }

  private synchronized Verdict end(Key key, List<JsonObject> answers) {
    boolean hasYielded = claims.remove(key) == null;
    if (answers.stream().anyMatch(answer -> answer.containsKey("online"))) {
      return Verdict.ONLINE;
    }
    if (hasYielded || answers.stream().anyMatch(answer -> answer.containsKey("taken"))) {
      return Verdict.TAKEN;
    }
    claims.put(key, Claim.SENT);
    return Verdict.SEND;
  }

  private JsonObject answer(JsonObject request) {
    Address user = Address.parse(request.getString("user"));
    if (!request.getBoolean("waited") && isThere.test(user)) {
      return new JsonObject().put("online", true);
    }
    String message = request.getString("id");
    Notification notification =
        new Notification(
            Notification.Cause.valueOf(request.getString("cause")),
            Hash.parse(request.getString("chat")),
            request.getBoolean("dialog"),
            Address.parse(request.getString("author")),
            message == null ? null : Hash.parse(message),
            request.getLong("hlc"));
    // The browser may ask this node what the push was about.
    subscriptions.recentNotifications(user).add(notification);
    return objects(Key.of(user, notification), isLate(notification), request)
        ? new JsonObject().put("taken", true)
        : new JsonObject();
  }

  /// Whether the event predates this node's start, and so arrived by catching up.
  private boolean isLate(Notification notification) {
    return Hlc.physicalMs(notification.hlc()) < startedMs;
  }

  /// Breaks a tie between claims: a node that was running at the time of the event wins, and
  /// otherwise the lower id.
  private synchronized boolean objects(Key key, boolean isLate, JsonObject request) {
    boolean isOtherLate = request.getBoolean("late");
    if (isOtherLate && !isLate) {
      return true;
    }
    if (isLate != isOtherLate || request.getString("node").compareTo(id) < 0) {
      claims.remove(key, Claim.ASKING);
    }
    return claims.containsKey(key);
  }
}
