package dev.parley.node.push;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import dev.parley.node.pool.Pool;
import dev.parley.node.pool.PoolOptions;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Subscriptions and their keys while a pool forms, changes its secret, or is upgraded.
class SharedSubscriptionsTest {

  private static final String SECRET = "the secret of the nodes in this test";

  private final Address user = SigningKey.random().address();
  @TempDir private Path directory;
  private long nowMs = 1_000;

  /// The push state of a node, which has started from its directory.
  private final class Node implements Pool {

    final Path data;
    final Subscriptions subscriptions;
    final SharedSubscriptions shared;
    final List<JsonObject> sent = new ArrayList<>();
    UnaryOperator<JsonObject> receive;
    Runnable onJoin;

    Node(String name, String secret) throws IOException {
      data = Files.createDirectories(directory.resolve(name));
      PoolOptions pool = new PoolOptions(Duration.ZERO, secret);
      subscriptions = WebPush.load(PushOptions.DEFAULT.withDirectory(data), pool).subscriptions();
      shared = new SharedSubscriptions(subscriptions, this, InstantSource.system());
    }

    @Override
    public void serve(Topic topic, UnaryOperator<JsonObject> answer, Runnable onJoin) {
      this.receive = answer;
      this.onJoin = onJoin;
    }

    @Override
    public Future<List<JsonObject>> broadcast(Topic topic, JsonObject request) {
      sent.add(new JsonObject(request.encode()));
      return Future.succeededFuture(List.of());
    }

    /// Returns the key with which the browser has subscribed.
    VapidKey subscribe(String browser) throws IOException {
      String endpoint = "https://fcm.googleapis.com/" + browser;
      subscriptions.add(user, endpoint, "ip", ClientNetwork.of("ip"), nowMs++);
      save();
      return subscriptions.key();
    }

    void save() throws IOException {
      new PushFiles(data).write(subscriptions.entries(user));
    }

    List<JsonObject> takeRequests() {
      shared.shareAll();
      List<JsonObject> requests = List.copyOf(sent);
      sent.clear();
      return requests;
    }

    Map<String, VapidKey> keys() {
      return subscriptions.of(user).stream()
          .collect(Collectors.toMap(Subscription::target, subscriptions::keyOf));
    }
  }

  @Test
  void a_new_pool_keeps_the_subscriptions_of_both_nodes_with_their_keys() throws IOException {
    Map<String, VapidKey> keys =
        Map.of(
            "/phone",
            new Node("a", null).subscribe("phone"),
            "/laptop",
            new Node("b", null).subscribe("laptop"));
    Node a = new Node("a", SECRET);
    Node b = new Node("b", SECRET);

    connect(a, b);

    assertThat(a.keys()).isEqualTo(keys);
    assertThat(b.keys()).isEqualTo(keys);
    b.save();
    assertThat(new Node("b", SECRET).keys()).as("after a restart").isEqualTo(keys);
  }

  @Test
  void a_change_before_the_second_node_joins_drops_none_of_its_subscriptions() throws IOException {
    VapidKey own = new Node("b", null).subscribe("laptop");
    Node a = new Node("a", SECRET);
    VapidKey pooled = a.subscribe("phone");
    a.takeRequests();
    Node b = new Node("b", SECRET);

    connect(a, b);

    assertThat(List.of(a.keys(), b.keys())).containsOnly(Map.of("/phone", pooled, "/laptop", own));
  }

  @Test
  void a_subscription_from_before_the_pool_can_be_removed() throws IOException {
    new Node("a", null).subscribe("phone");
    Node a = new Node("a", SECRET);
    Node b = new Node("b", SECRET);
    connect(a, b);

    b.subscriptions.remove(user, b.subscriptions.of(user).getFirst().id());
    exchange(a, b);

    assertThat(List.of(a.keys(), b.keys())).containsOnly(Map.of());
  }

  @Test
  void a_new_secret_changes_the_key_only_for_new_subscriptions() throws IOException {
    VapidKey old = new Node("a", SECRET).subscribe("phone");
    Node a = new Node("a", SECRET + ", rotated");

    VapidKey rotated = a.subscribe("laptop");

    assertThat(rotated).isNotEqualTo(old);
    assertThat(a.keys()).isEqualTo(Map.of("/phone", old, "/laptop", rotated));
  }

  @Test
  void a_restored_node_keeps_only_the_subscriptions_whose_keys_it_has() throws IOException {
    VapidKey foreign = new Node("a", null).subscribe("phone");
    VapidKey own = new Node("b", null).subscribe("laptop");
    Node b = new Node("b", SECRET);
    connect(new Node("a", SECRET), b);
    VapidKey pooled = b.subscribe("tablet");

    Files.deleteIfExists(b.data.resolve("push-keyring"));

    assertThat(new Node("b", null).keys()).isEqualTo(Map.of("/laptop", own));
    Node restored = new Node("b", SECRET);
    assertThat(restored.keys()).isEqualTo(Map.of("/laptop", own, "/tablet", pooled));
    connect(new Node("a", SECRET), restored);
    assertThat(restored.keys())
        .isEqualTo(Map.of("/phone", foreign, "/laptop", own, "/tablet", pooled));
  }

  @Test
  void a_subscription_without_its_key_does_not_take_the_user_s_mutes_along() throws IOException {
    new Node("a", SECRET + ", former").subscribe("phone");
    Node a = new Node("a", SECRET);
    a.subscribe("laptop");
    Mutes mutes =
        Mutes.fromJson(JsonObject.of("blocked", List.of(user.toString())).toBuffer().getBytes());
    a.subscriptions.mute(user, mutes);
    new PushFiles(a.data).write(a.subscriptions.changes());

    Files.deleteIfExists(a.data.resolve("push-keyring"));

    Node restored = new Node("a", SECRET);
    assertThat(restored.keys()).containsOnlyKeys("/laptop");
    assertThat(restored.subscriptions.mutes(user).encode()).isEqualTo(mutes.encode());
  }

  private static void connect(Node one, Node other) {
    one.onJoin.run();
    other.onJoin.run();
    exchange(one, other);
  }

  /// Delivers requests, which cross on their way, until both nodes are quiet.
  private static void exchange(Node one, Node other) {
    for (int round = 0; round < 10; round++) {
      List<JsonObject> there = one.takeRequests();
      List<JsonObject> back = other.takeRequests();
      if (there.isEmpty() && back.isEmpty()) {
        return;
      }
      there.forEach(other.receive::apply);
      back.forEach(one.receive::apply);
    }
    throw new AssertionError("the nodes do not converge");
  }
}
