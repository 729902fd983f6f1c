package dev.parley.node.http.roster;

import static dev.parley.Wait.await;
import static dev.parley.node.http.roster.PrivateHttpNode.change;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Addresses;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.pool.Pool;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member and a stranger try to use the mailbox for linking devices as a way in.
class GuestAttackTest {

  @TempDir private static Path directory;
  private static PrivateHttpNode network;

  @BeforeAll
  static void start() {
    network = new PrivateHttpNode(directory);
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  private final HttpTestUser ben = network.member();
  private final HttpTestUser meeting = network.stranger();
  private final HttpTestUser device = network.stranger();

  private void open(HttpTestUser key) {
    assertThat(ben.signed("POST", "/guests", "{\"address\":\"" + key.address() + "\"}").status())
        .isEqualTo(200);
  }

  private static Reply send(HttpTestUser from, HttpTestUser to, int type, int bytes) {
    Message message =
        Message.dialog(to.address(), type, "", Bytes.of(new byte[bytes]), from.unsigned(++from.ts));
    JsonObject body = new JsonObject(HttpTestUser.control(type, new byte[bytes])).put("text", "");
    return from.post(
        "/dialogs/" + to.address() + "/messages", body.encode(), from.headers(message));
  }

  private static JsonArray read(HttpTestUser user, HttpTestUser peer) {
    return user.get("/dialogs/" + peer.address() + "/messages").json().getJsonArray("messages");
  }

  @Test
  void two_devices_meet_and_nothing_is_stored() {
    assertThat(send(device, meeting, 9, 64).code()).isEqualTo("not_invited");
    open(meeting);

    assertThat(send(device, meeting, 9, 64).status()).isEqualTo(202);
    JsonObject caller =
        meeting.get("/conversations").json().getJsonArray("conversations").getJsonObject(0);
    assertThat(caller.getString("peer")).isEqualTo(device.address().toString());
    assertThat(send(meeting, device, 9, 500).status()).isEqualTo(202);

    assertThat(read(device, meeting)).hasSize(2);
    assertThat(read(network.stranger(), meeting)).isEmpty();
    assertThat(network.storedBy(device) + network.storedBy(meeting)).isZero();
  }

  @Test
  void another_http_server_of_the_node_gets_a_copy_of_the_mailbox() {
    String address = Addresses.of(network.node.id).guests();
    GuestMailboxes other =
        new GuestMailboxes(network.node.vertx(), address, Pool.NONE, InstantSource.system());
    await(other.listen());

    open(meeting);
    await().until(() -> other.messages(meeting.address()) != null);
    send(device, meeting, 9, 64);

    await().until(() -> other.messages(meeting.address()).size() == 1);
  }

  @Test
  void a_guest_gets_nothing_else_and_reaches_no_member() {
    open(meeting);

    assertThat(send(device, meeting, 1, 64).code()).isEqualTo("not_invited");
    assertThat(device.send(meeting.address(), "text").code()).isEqualTo("not_invited");
    assertThat(send(device, ben, 9, 64).code()).isEqualTo("not_invited");
    assertThat(device.get("/conversations").code()).isEqualTo("not_invited");
    assertThat(meeting.get("/identity/" + ben.address()).code()).isEqualTo("not_invited");
    assertThat(meeting.signed("POST", "/guests", "{}").code()).isEqualTo("not_invited");
    send(meeting, ben, 9, 64);
    assertThat(read(ben, meeting)).isEmpty();
  }

  @Test
  void a_mailbox_for_a_member_or_a_removed_one_opens_none_of_their_dialogs() {
    HttpTestUser cem = network.member();
    ben.send(cem.address(), "secret");
    open(cem);

    send(device, cem, 9, 64);
    assertThat(read(cem, device)).isEmpty();
    assertThat(read(cem, ben)).hasSize(1);

    change(network.admin, network.roster, OpType.REMOVE, cem.address(), Role.MEMBER, Terms.NONE);
    await().until(() -> cem.get("/network").status() == 403);
    assertThat(read(cem, ben)).isEmpty();
  }

  @Test
  void a_mailbox_holds_little() {
    open(meeting);

    assertThat(send(device, meeting, 9, 17_000).code()).isEqualTo("too_large");
    for (int i = 0; i < GuestMailboxes.MAX_MESSAGES; i++) {
      assertThat(send(network.stranger(), meeting, 9, 64).status()).isEqualTo(202);
    }
    assertThat(send(device, meeting, 9, 64).code()).isEqualTo("too_large");
  }

  @Test
  void a_member_has_three_mailboxes_and_they_expire() {
    open(meeting);
    open(network.stranger());
    open(network.stranger());
    open(device);
    assertThat(meeting.get("/conversations").code()).isEqualTo("not_invited");
    assertThat(device.get("/conversations").status()).isEqualTo(200);

    network.node.later.set(Duration.ofMillis(GuestMailboxes.LIFETIME_MS));
    device.now().ts += GuestMailboxes.LIFETIME_MS;
    try {
      assertThat(device.get("/conversations").code()).isEqualTo("not_invited");
    } finally {
      network.node.later.set(Duration.ZERO);
    }
  }
}
