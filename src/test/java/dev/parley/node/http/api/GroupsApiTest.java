package dev.parley.node.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupsApiTest {

  private static final ChatKind GROUP = ChatKind.GROUP;

  private static HttpTestNode node;

  private HttpTestUser alice;
  private HttpTestUser bob;
  private Bytes nonce;
  private Hash chat;

  @BeforeAll
  static void start(@TempDir Path directory) {
    node = HttpTestNode.withStore(directory);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void meet() {
    alice = new HttpTestUser(node);
    bob = new HttpTestUser(node);
    byte[] random = new byte[16];
    new SecureRandom().nextBytes(random);
    nonce = Bytes.of(random);
    chat = Ids.groupChat(alice.address(), GROUP, nonce);
  }

  @Test
  void one_request_creates_a_group_and_adds_members() {
    HttpTestUser carol = new HttpTestUser(node);
    Reply made =
        alice.ops(
            chat,
            alice.create(chat, nonce, GROUP, "Café"),
            alice.add(chat, GROUP, bob.address(), Role.MEMBER),
            alice.add(chat, GROUP, carol.address(), Role.ADMIN));

    assertThat(made.status()).isEqualTo(202);
    assertThat(results(made)).extracting(r -> r.getString("status")).containsOnly("accepted");
    assertThat(results(made))
        .hasSize(3)
        .allSatisfy(r -> assertThat(r.getString("hlc")).isNotNull());
    JsonObject members = bob.get("/groups/" + chat + "/members").json();
    assertThat(members.fieldNames())
        .containsExactlyInAnyOrder("chat_id", "kind", "title", "heads", "members", "next");
    assertThat(members.getString("kind")).isEqualTo("group");
    assertThat(members.getString("title")).isEqualTo("Café");
    assertThat(roles(members)).containsExactlyInAnyOrder("admin", "member", "admin");
    JsonObject member = members.getJsonArray("members").getJsonObject(0);
    assertThat(member.getLong("since_ts"))
        .isEqualTo(Long.parseLong(member.getString("since")) >> 16);
  }

  @Test
  void members_learn_how_far_each_of_them_has_read() {
    makeGroup(GROUP);
    String position = alice.sendTo(chat, GROUP, "hi").json().getString("hlc");
    bob.markGroup(chat, Long.parseLong(position));

    JsonObject page = alice.get("/groups/" + chat + "/members").json();
    for (Object one : page.getJsonArray("members")) {
      JsonObject member = (JsonObject) one;
      boolean isBob = member.getString("address").equals(bob.address().toString());
      assertThat(member.getJsonObject("read"))
          .isEqualTo(isBob ? new JsonObject().put("position", position).put("ts", bob.ts) : null);
    }
  }

  @Test
  void members_are_read_in_pages() {
    makeGroup(GROUP);
    JsonObject first = alice.get("/groups/" + chat + "/members?limit=1").json();
    JsonObject second =
        alice.get("/groups/" + chat + "/members?limit=1&after=" + first.getString("next")).json();

    assertThat(Stream.of(first, second).flatMap(page -> addresses(page).stream()))
        .containsExactlyInAnyOrder(alice.address().toString(), bob.address().toString());
  }

  @Test
  void waiting_for_the_commit_of_ops_answers_201_and_a_repeat_200() {
    JsonObject create = alice.create(chat, nonce, GROUP, "");
    String body = new JsonObject().put("ops", new JsonArray().add(create)).encode();

    Reply first = alice.ops(chat, body, "?wait=committed");
    Reply second = alice.ops(chat, body, "");
    assertThat(first.status()).isEqualTo(201);
    assertThat(results(first).getFirst().getString("status")).isEqualTo("committed");
    assertThat(second.status()).isEqualTo(200);
    assertThat(results(second).getFirst().getString("status")).isEqualTo("known");
  }

  @Test
  void members_talk_and_strangers_are_refused() {
    makeGroup(GROUP);

    assertThat(bob.sendTo(chat, GROUP, "hi all").status()).isEqualTo(202);
    JsonObject message =
        alice.get("/groups/" + chat + "/messages").json().getJsonArray("messages").getJsonObject(0);
    assertThat(message.getString("text")).isEqualTo("hi all");
    assertThat(message.getString("kind")).isEqualTo("group");
    assertThat(message.containsKey("peer")).isFalse();

    HttpTestUser stranger = new HttpTestUser(node);
    refused(stranger.sendTo(chat, GROUP, "let me in"), 403, "not_member");
    refused(stranger.get("/groups/" + chat + "/messages"), 403, "not_member");
    refused(stranger.get("/groups/" + chat + "/members"), 403, "not_member");
    refused(stranger.markGroup(chat, 1), 403, "not_member");
  }

  @Test
  void an_unknown_group_gets_the_same_refusal_as_a_foreign_one() {
    refused(alice.sendTo(chat, GROUP, "anybody?"), 403, "not_member");
    refused(alice.get("/groups/" + chat + "/messages"), 403, "not_member");
    refused(alice.get("/groups/" + chat + "/members"), 403, "not_member");
    refused(alice.leave(chat, GROUP), 403, "not_member");
  }

  @Test
  void only_admins_can_post_in_a_channel() {
    makeGroup(ChatKind.CHANNEL);

    assertThat(alice.sendTo(chat, ChatKind.CHANNEL, "news").status()).isEqualTo(202);
    refused(bob.sendTo(chat, ChatKind.CHANNEL, "me too"), 403, "not_admin");
  }

  @Test
  void the_kind_is_part_of_what_is_signed() {
    makeGroup(ChatKind.CHANNEL);

    refused(alice.sendTo(chat, GROUP, "news"), 401, "bad_signature");
  }

  @Test
  void a_second_create_says_that_the_group_exists() {
    makeGroup(GROUP);

    Reply again = alice.ops(chat, alice.create(chat, nonce, GROUP, "T"));
    refused(again, 409, "exists");
    assertThat(results(again).getFirst().getString("code")).isEqualTo("exists");
  }

  @Test
  void ops_are_read_in_pages_with_their_signatures() {
    makeGroup(GROUP);
    String path = "/groups/" + chat + "/ops?limit=1";

    JsonObject first = bob.get(path).json();
    JsonObject second = bob.get(path + "&after=" + first.getString("next")).json();
    JsonObject create = first.getJsonArray("ops").getJsonObject(0);
    JsonObject add = second.getJsonArray("ops").getJsonObject(0);
    assertThat(create.getString("op")).isEqualTo("create");
    assertThat(add.getJsonArray("prev")).containsExactly(create.getString("op_id"));
    assertThat(add.getString("target")).isEqualTo(bob.address().toString());
    assertThat(second.getJsonArray("heads")).containsExactly(add.getString("op_id"));
    assertThat(second.getString("next")).isNull();
    refused(new HttpTestUser(node).get(path), 403, "not_member");
  }

  @Test
  void the_cursor_of_the_last_page_lists_only_later_ops() {
    makeGroup(GROUP);
    String path = "/groups/" + chat + "/ops";
    String later = path + "?after=" + bob.get(path).json().getString("cursor");
    assertThat(bob.get(later).json().getJsonArray("ops")).isEmpty();

    alice.ops(chat, alice.title(chat, GROUP, "New"));

    JsonArray ops = bob.get(later).json().getJsonArray("ops");
    assertThat(ops).hasSize(1);
    assertThat(ops.getJsonObject(0).getString("title")).isEqualTo("New");
  }

  @Test
  void a_cursor_of_another_node_lists_all_ops_again() {
    makeGroup(GROUP);
    String path = "/groups/" + chat + "/ops?after=";

    String hash = "00".repeat(16);
    assertThat(bob.get(path + hash + "0123456789abcdef0000000000000002").json().getJsonArray("ops"))
        .hasSize(2);
    refused(bob.get(path + "2"), 400, "validation");
  }

  @Test
  void a_title_that_would_lose_against_the_current_one_is_refused() {
    makeGroup(GROUP);
    Hash old = node.newestOps.get(chat);
    alice.ops(chat, alice.title(chat, GROUP, "Second"));
    alice.ops(chat, alice.title(chat, GROUP, "Third"));
    node.newestOps.put(chat, old);

    refused(alice.ops(chat, alice.title(chat, GROUP, "Lost")), 409, "stale_prev");
  }

  @Test
  void adding_an_admin_with_stale_heads_is_refused() {
    makeGroup(GROUP);
    Hash old = node.newestOps.get(chat);
    alice.ops(chat, alice.title(chat, GROUP, "New"));
    node.newestOps.put(chat, old);
    JsonObject admin = alice.add(chat, GROUP, bob.address(), Role.ADMIN);

    refused(alice.ops(chat, admin), 409, "stale_prev");
    String undo =
        new JsonObject().put("ops", new JsonArray().add(admin)).put("undo", true).encode();
    assertThat(alice.ops(chat, undo, "").status()).isEqualTo(202);
  }

  @Test
  void an_op_is_rejected_if_it_depends_on_a_rejected_op_of_the_same_request() {
    makeGroup(GROUP);
    MemberOp add =
        alice.op(chat, OpType.ADD, alice.address(), Role.ADMIN, GROUP, Bytes.EMPTY, "", ++alice.ts);
    JsonObject forged = alice.json(add, text -> bob.key.sign(1, text));

    Reply reply = alice.ops(chat, forged, alice.title(chat, GROUP, "New"));
    assertThat(results(reply))
        .extracting(result -> result.getString("code"))
        .containsExactly("bad_signature", "stale_prev");
  }

  @Test
  void a_title_op_must_target_its_own_author() {
    makeGroup(GROUP);
    JsonObject title = alice.title(chat, GROUP, "New").put("target", bob.address().toString());

    assertThat(alice.ops(chat, title).field()).isEqualTo("ops[0].target");
  }

  @Test
  void a_member_who_leaves_is_no_longer_a_member() {
    makeGroup(GROUP);

    Reply left = bob.leave(chat, GROUP);
    assertThat(left.status()).isEqualTo(202);
    assertThat(left.json().fieldNames()).containsExactlyInAnyOrder("op_id", "hlc", "status");
    refused(bob.sendTo(chat, GROUP, "still here"), 403, "not_member");
  }

  @Test
  void a_conversation_without_messages_is_listed_with_its_title() {
    alice.ops(chat, alice.create(chat, nonce, GROUP, "Quiet"));

    JsonObject line =
        alice.get("/conversations").json().getJsonArray("conversations").getJsonObject(0);
    assertThat(line.getString("title")).isEqualTo("Quiet");
    assertThat(line.containsKey("last")).isFalse();
    assertThat(line.containsKey("peer")).isFalse();
  }

  @Test
  void a_member_who_is_not_admin_changes_nothing() {
    makeGroup(GROUP);

    Reply reply = bob.ops(chat, bob.title(chat, GROUP, "Mine"));
    assertThat(reply.status()).isEqualTo(403);
    assertThat(results(reply).getFirst().getString("status")).isEqualTo("rejected");
    assertThat(results(reply).getFirst().getString("code")).isEqualTo("not_admin");
    assertThat(alice.get("/groups/" + chat + "/members").json().getString("title")).isEqualTo("T");
  }

  @Test
  void one_rejected_op_does_not_stop_the_others() {
    JsonObject stale =
        alice.json(
            alice.op(
                chat,
                OpType.SET_TITLE,
                alice.address(),
                Role.MEMBER,
                GROUP,
                Bytes.EMPTY,
                "Old",
                1));
    JsonObject forged =
        alice.json(
            alice.op(
                chat, OpType.ADD, bob.address(), Role.MEMBER, GROUP, Bytes.EMPTY, "", alice.ts),
            text -> bob.key.sign(1, text));

    Reply reply = alice.ops(chat, stale, alice.create(chat, nonce, GROUP, "T"), forged);
    assertThat(reply.status()).isEqualTo(202);
    assertThat(results(reply))
        .extracting(result -> result.getString("code"))
        .containsExactly("stale_timestamp", null, "bad_signature");
  }

  @Test
  void a_chat_id_of_another_creator_is_refused() {
    Hash own = Ids.groupChat(bob.address(), GROUP, nonce);
    Reply reply = bob.ops(chat, bob.create(own, nonce, GROUP, ""));

    refused(reply, 403, "user_mismatch");
  }

  @Test
  void the_first_rejection_gives_the_status() {
    MemberOp stale =
        alice.op(chat, OpType.ADD, bob.address(), Role.MEMBER, GROUP, Bytes.EMPTY, "", 1);

    assertThat(alice.ops(chat, alice.json(stale)).status()).isEqualTo(401);
  }

  @Test
  void malformed_ops_are_refused_with_their_index() {
    JsonObject good = alice.create(chat, nonce, GROUP, "");
    JsonObject highS = good.copy().put("sig", "00".repeat(32) + "ff".repeat(32) + "00");

    assertThat(alice.ops(chat, good, good.copy().put("op", "promote")).field())
        .isEqualTo("ops[1].op");
    assertThat(alice.ops(chat, good.copy().put("target", "0x12")).field())
        .isEqualTo("ops[0].target");
    assertThat(alice.ops(chat, good.copy().put("kind", "dm")).field()).isEqualTo("ops[0].kind");
    assertThat(alice.ops(chat, good.copy().put("nonce", "zz".repeat(16))).field())
        .isEqualTo("ops[0].nonce");
    assertThat(alice.ops(chat, good.copy().put("ts", "1")).field()).isEqualTo("ops[0].ts");
    assertThat(alice.ops(chat, good.copy().put("title", "x".repeat(257))).field())
        .isEqualTo("ops[0].title");
    assertThat(alice.ops(chat, good.copy().put("colour", "red")).field())
        .isEqualTo("ops[0].colour");
    assertThat(alice.ops(chat, highS).field()).isEqualTo("ops[0].sig");
    assertThat(alice.ops(chat, new JsonObject()).field()).isEqualTo("ops[0].op");
    assertThat(alice.ops(chat, "{\"ops\":[1]}", "").field()).isEqualTo("ops[0]");
    assertThat(alice.ops(chat, "{\"ops\":[]}", "").field()).isEqualTo("ops");
    assertThat(alice.ops(chat, "{}", "").field()).isEqualTo("ops");
  }

  @Test
  void a_hundred_ops_are_taken_and_one_more_is_refused() {
    JsonObject[] ops = new JsonObject[101];
    ops[0] = alice.create(chat, nonce, GROUP, "");
    for (int i = 1; i < ops.length; i++) {
      ops[i] = alice.add(chat, GROUP, new HttpTestUser(node).address(), Role.MEMBER);
    }

    assertThat(alice.ops(chat, ops).field()).isEqualTo("ops");
    Reply hundred = alice.ops(chat, java.util.Arrays.copyOf(ops, 100));
    assertThat(hundred.status()).isEqualTo(202);
    assertThat(results(hundred)).extracting(r -> r.getString("status")).containsOnly("accepted");
  }

  private void makeGroup(ChatKind kind) {
    chat = Ids.groupChat(alice.address(), kind, nonce);
    Reply made =
        alice.ops(
            chat,
            alice.create(chat, nonce, kind, "T"),
            alice.add(chat, kind, bob.address(), Role.MEMBER));
    assertThat(made.status()).as(made.body()).isEqualTo(202);
  }

  private static void refused(Reply reply, int status, String code) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(status);
    assertThat(reply.code()).isEqualTo(code);
  }

  private static List<JsonObject> results(Reply reply) {
    return reply.json().getJsonArray("results").stream().map(JsonObject.class::cast).toList();
  }

  private static List<String> roles(JsonObject page) {
    return page.getJsonArray("members").stream()
        .map(member -> ((JsonObject) member).getString("role"))
        .toList();
  }

  private static List<String> addresses(JsonObject page) {
    return page.getJsonArray("members").stream()
        .map(member -> ((JsonObject) member).getString("address"))
        .toList();
  }
}
