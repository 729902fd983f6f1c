package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A client that got no response to a write repeats it an hour later.
@Tag("slow")
class SendingAgainTest {

  private static final Duration HOUR = Duration.ofHours(1);

  private HttpTestNode node;
  private HttpTestUser alice;
  private HttpTestUser bob;

  @BeforeEach
  void start(@TempDir Path directory) {
    node = HttpTestNode.withStore(directory);
    alice = new HttpTestUser(node);
    bob = new HttpTestUser(node);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void a_message_that_arrived_is_known_with_its_timestamp() {
    Message message = message("hello");
    Reply first = send(message);
    node.later.set(HOUR);

    Reply again = send(message);
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.json()).isEqualTo(first.json().put("status", "known"));
  }

  @Test
  void a_message_that_did_not_arrive_is_stale_and_not_stored() {
    Message message = message("hello");
    node.later.set(HOUR);

    assertThat(send(message).code()).isEqualTo("stale_timestamp");
    node.later.set(Duration.ZERO);
    assertThat(alice.get("/records/" + message.key()).code()).isEqualTo("not_found");
  }

  @Test
  void a_resent_identity_read_position_or_leave_is_also_known() {
    Hash chat = group();
    Identity identity = Identity.of(Bytes.of(new byte[] {7}), alice.unsigned(alice.ts));
    ReadMark mark = ReadMark.of(chat, 5, alice.unsigned(alice.ts));
    MemberOp leave =
        alice.op(
            chat,
            OpType.REMOVE,
            alice.address(),
            Role.MEMBER,
            ChatKind.GROUP,
            Bytes.EMPTY,
            "",
            alice.ts);

    assertThat(publish(identity).status()).isEqualTo(202);
    assertThat(mark(mark).status()).isEqualTo(202);
    assertThat(leave(leave).status()).isEqualTo(202);
    node.later.set(HOUR);
    assertThat(publish(identity).status()).isEqualTo(200);
    assertThat(mark(mark).status()).isEqualTo(200);
    assertThat(leave(leave).status()).isEqualTo(200);
  }

  @Test
  void ops_are_known_when_resent_in_a_newly_signed_request() {
    Hash chat = group();
    JsonObject add = alice.add(chat, ChatKind.GROUP, bob.address(), Role.MEMBER);
    JsonObject lost = alice.add(chat, ChatKind.GROUP, bob.address(), Role.ADMIN);
    assertThat(alice.ops(chat, add).status()).isEqualTo(202);
    node.later.set(HOUR);
    alice.ts += HOUR.toMillis();

    Reply again = alice.ops(chat, add, lost);
    JsonArray results = again.json().getJsonArray("results");
    assertThat(results.getJsonObject(0).getString("status")).isEqualTo("known");
    assertThat(results.getJsonObject(1).getString("code")).isEqualTo("stale_timestamp");
  }

  @Test
  void only_the_author_may_ask_whether_a_record_is_stored() {
    Message message = message("hello");
    Reply sent = send(message);

    JsonObject stored = alice.get("/records/" + message.key()).json();
    assertThat(stored.getString("kind")).isEqualTo("message");
    assertThat(stored.getString("hlc")).isEqualTo(sent.json().getString("hlc"));
    assertThat(bob.get("/records/" + message.key()).code()).isEqualTo("not_found");
  }

  @Test
  void an_author_may_ask_for_an_op() {
    Hash chat = group();
    Reply added = alice.ops(chat, alice.add(chat, ChatKind.GROUP, bob.address(), Role.MEMBER));
    String id = added.json().getJsonArray("results").getJsonObject(0).getString("op_id");

    assertThat(alice.get("/records/" + id).json().getString("kind")).isEqualTo("member");
  }

  @Test
  void a_lower_read_position_is_answered_with_the_stored_one() {
    bob.send(alice.address(), "hi");
    alice.mark(bob.address(), 9);

    assertThat(alice.mark(bob.address(), 5).json().getString("position")).isEqualTo("9");
  }

  private Message message(String text) {
    return Message.dialog(bob.address(), 0, text, Bytes.EMPTY, alice.unsigned(alice.ts));
  }

  private Reply send(Message message) {
    String body = new JsonObject().put("text", message.text()).encode();
    return alice.post("/dialogs/" + bob.address() + "/messages", body, alice.headers(message));
  }

  private Reply publish(Identity identity) {
    return alice.call("PUT", "/identity", "{\"blob\":\"Bw==\"}", alice.headers(identity));
  }

  private Reply mark(ReadMark mark) {
    Map<String, String> headers = alice.headers(mark);
    return alice.post("/groups/" + mark.chat() + "/messages/read", "{\"position\":\"5\"}", headers);
  }

  private Reply leave(MemberOp op) {
    return alice.leave(op);
  }

  private Hash group() {
    Bytes nonce = Bytes.of(new byte[16]);
    Hash chat = Ids.groupChat(alice.address(), ChatKind.GROUP, nonce);
    assertThat(alice.ops(chat, alice.create(chat, nonce, ChatKind.GROUP, "T")).status())
        .isEqualTo(202);
    return chat;
  }
}
