package dev.parley.node.http.roster;

import static dev.parley.Wait.await;
import static dev.parley.node.http.roster.PrivateHttpNode.change;
import static dev.parley.node.http.roster.PrivateHttpNode.group;
import static dev.parley.node.http.roster.PrivateHttpNode.heads;
import static dev.parley.node.http.roster.PrivateHttpNode.join;
import static dev.parley.node.http.roster.PrivateHttpNode.op;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.TestStream;
import dev.parley.node.http.operator.OperatorOptions;
import dev.parley.node.http.roster.PrivateHttpNode.Chat;
import dev.parley.node.http.roster.PrivateHttpNode.Link;
import dev.parley.node.push.PushOptions;
import dev.parley.node.push.SavedSubscription;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who gets into a private node, and what a removal ends.
class AccessControlTest {

  @TempDir private Path directory;
  private PrivateHttpNode network;

  @BeforeEach
  void start() {
    PushOptions push = PushOptions.DEFAULT.withDirectory(directory);
    network = new PrivateHttpNode(directory.resolve("db"), push);
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private void add(Address address, Role role) {
    change(network.admin, network.roster, OpType.ADD, address, role, Terms.NONE);
  }

  @Test
  void a_key_that_was_refused_gets_in_as_soon_as_it_is_added() {
    HttpTestUser mara = network.stranger();
    assertThat(mara.send(network.admin.address(), "hello").code()).isEqualTo("not_invited");

    add(mara.address(), Role.MEMBER);

    assertThat(mara.send(network.admin.address(), "hello").status()).isEqualTo(202);
    assertThat(mara.get("/node").json().fieldNames()).contains("peers", "warnings");
    assertThat(mara.get("/health/ready").json().fieldNames()).contains("warnings");
  }

  @Test
  void a_removal_ends_the_streams_and_subscriptions_of_that_member_only() {
    HttpTestUser cem = network.member();
    HttpTestUser ben = network.member();
    subscribe(cem);
    subscribe(ben);
    try (TestStream removed = TestStream.open(cem, null);
        TestStream kept = TestStream.open(ben, null)) {
      assertThat(removed.next().kind()).isEqualTo("ready");
      assertThat(kept.next().kind()).isEqualTo("ready");

      network.remove(cem);

      assertThat(next(removed, "end").getString("reason")).isEqualTo("removed");
      network.admin.send(ben.address(), "still here");
      assertThat(next(kept, "message").getString("text")).isEqualTo("still here");
    }
    add(cem.address(), Role.MEMBER);
    assertThat(cem.get("/push").json().getJsonArray("subscriptions")).isEmpty();
    assertThat(ben.get("/push").json().getJsonArray("subscriptions")).hasSize(1);
  }

  @Test
  void only_current_members_get_the_relay() {
    HttpTestUser cem = network.member();
    assertThat(cem.get("/ice").status()).isEqualTo(200);
    assertThat(cem.get("/operator/ice").status()).isEqualTo(403);

    network.remove(cem);
    PrivateHttpNode.awaitRefusal(cem);

    assertThat(List.of(cem, network.stranger(), network.link(Terms.NONE).key(), network.operator))
        .allSatisfy(user -> assertThat(user.get("/ice").code()).isEqualTo("not_invited"));
  }

  private static void subscribe(HttpTestUser user) {
    String body = "{\"endpoint\":\"https://fcm.googleapis.com/" + user.address() + "\"}";
    assertThat(user.signed("POST", "/push", body).status()).isEqualTo(200);
  }

  private static JsonObject next(TestStream stream, String kind) {
    return Stream.generate(stream::next)
        .filter(event -> event.kind().equals(kind))
        .findFirst()
        .orElseThrow()
        .data();
  }

  @Test
  void the_saved_subscription_of_somebody_who_is_not_in_the_roster_is_deleted(@TempDir Path other)
      throws IOException {
    PushOptions options = PushOptions.DEFAULT.withDirectory(other);
    SavedSubscription.write(options, network.stranger().address());
    assertThat(other.resolve("push")).isNotEmptyFile();

    try (PrivateHttpNode started = new PrivateHttpNode(other.resolve("db"), options)) {
      await()
          .until(() -> started.node.meters.get("parley.push.subscriptions").gauge().value() == 0);
    }

    assertThat(other.resolve("push")).isEmptyFile();
  }

  @Test
  void a_member_can_leave_the_network() {
    HttpTestUser ben = network.member();
    List<Hash> heads = heads(ben, network.roster);

    Reply left =
        ben.leave(
            op(ben, network.roster, OpType.REMOVE, ben.address(), Role.MEMBER, Terms.NONE, heads));

    assertThat(left.status()).as(left.body()).isEqualTo(202);
    await().until(() -> ben.get("/conversations").status() == 403);
  }

  @Test
  void the_roster_takes_no_messages_and_no_read_positions() {
    Hash roster = network.roster.id();

    assertThat(network.admin.sendTo(roster, ChatKind.GROUP, "to all").field()).isEqualTo("chat_id");
    assertThat(network.admin.markGroup(roster, 1).field()).isEqualTo("chat_id");
  }

  @Test
  void an_operator_who_is_no_member_operates_and_does_nothing_else() {
    for (String path : List.of("/operator", "/node", "/health/ready")) {
      assertThat(network.operator.get(path).status()).as(path).isNotEqualTo(403);
    }
    assertThat(network.operator.get("/conversations").code()).isEqualTo("not_invited");
    assertThat(network.operator.get("/network").code()).isEqualTo("not_invited");
  }

  @Test
  void a_removed_node_takes_only_changes_of_the_roster_until_it_is_added_again() {
    HttpTestUser admin = network.admin;
    Chat chat = group(admin);
    Link link = network.link(Terms.NONE);
    Address node = network.node.key.address();
    try (TestStream stream = TestStream.open(admin, null)) {
      assertThat(stream.next().kind()).isEqualTo("ready");
      change(admin, network.roster, OpType.REMOVE, node, Role.NODE, Terms.NONE);
      assertThat(next(stream, "end").getString("reason")).isEqualTo("removed");
    }

    assertThat(admin.send(admin.address(), "note").code()).isEqualTo("node_removed");
    assertThat(admin.ops(chat.id(), admin.title(chat.id(), chat.kind(), "new")).code())
        .isEqualTo("node_removed");
    assertThat(join(network.stranger(), link).code()).isEqualTo("node_removed");
    assertThat(network.stranger().get("/conversations").code()).isEqualTo("not_invited");
    assertThat(admin.get("/health/ready").status()).isEqualTo(503);
    assertThat(admin.get("/network").json().getJsonArray("nodes")).isEmpty();
    await().until(() -> network.operator.now().get("/operator").body().contains("node_removed"));

    add(node, Role.NODE);
    assertThat(admin.send(admin.address(), "note").status()).isEqualTo(202);
  }

  @Test
  void a_node_without_its_roster_lets_nobody_in(@TempDir Path other) {
    StoreOptions store = StoreOptions.at(other).withNetwork(network.roster.id());
    HttpOptions options = HttpTestNode.options().withAccess(Access.PRIVATE);
    try (HttpTestNode empty = HttpTestNode.withStore(store, options, OperatorOptions.NONE)) {
      HttpTestUser admin = new HttpTestUser(empty, network.admin.key);

      assertThat(admin.send(admin.address(), "note").code()).isEqualTo("unavailable");
      assertThat(admin.call("GET", "/health/ready", null, Map.of()).status()).isEqualTo(503);
    }
  }
}
