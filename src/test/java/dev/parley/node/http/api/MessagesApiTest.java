package dev.parley.node.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Preview;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Ids;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessagesApiTest {

  @AutoClose private static HttpTestNode node;

  private HttpTestUser alice;
  private HttpTestUser bob;

  @BeforeAll
  static void start(@TempDir Path directory) {
    node = HttpTestNode.withStore(directory);
  }

  @BeforeEach
  void meet() {
    alice = new HttpTestUser(node);
    bob = new HttpTestUser(node);
  }

  @Test
  void a_message_is_accepted_with_its_ids_and_timestamp() {
    Reply sent = alice.send(bob.address(), "hello");

    Message expected =
        Message.dialog(bob.address(), 0, "hello", Bytes.EMPTY, alice.unsigned(alice.ts));
    assertThat(sent.status()).isEqualTo(202);
    assertThat(sent.header("content-type")).isEqualTo("application/json");
    assertThat(sent.json().fieldNames())
        .containsExactlyInAnyOrder("msg_id", "chat_id", "ts", "hlc", "status");
    assertThat(sent.json().getString("msg_id")).isEqualTo(expected.key().toHex());
    assertThat(sent.json().getString("chat_id")).isEqualTo(expected.chat().toHex());
    assertThat(sent.json().getLong("ts")).isEqualTo(alice.ts);
    assertThat(sent.json().getString("hlc")).matches("[1-9][0-9]{17}");
    assertThat(sent.json().getString("status")).isEqualTo("accepted");
  }

  @Test
  void waiting_for_the_commit_answers_201() {
    Reply sent = alice.send(bob.address(), "hello", "?wait=committed");

    assertThat(sent.status()).isEqualTo(201);
    assertThat(sent.json().getString("status")).isEqualTo("committed");
  }

  @Test
  void a_repeat_is_known_and_keeps_its_timestamp() {
    Reply first = alice.send(bob.address(), "hello");
    alice.ts--;
    Reply second = alice.send(bob.address(), "hello");

    assertThat(second.status()).isEqualTo(200);
    assertThat(second.json().getString("status")).isEqualTo("known");
    assertThat(second.json().getString("hlc")).isEqualTo(first.json().getString("hlc"));
    assertThat(messages(bob, alice.address(), "")).hasSize(1);
  }

  @Test
  void both_users_read_the_sent_message() {
    alice.send(bob.address(), "wörld \"\\\n\t\u0001 👋");

    for (Reply page : List.of(read(alice, bob.address(), ""), read(bob, alice.address(), ""))) {
      JsonObject message = page.json().getJsonArray("messages").getJsonObject(0);
      assertThat(page.status()).isEqualTo(200);
      assertThat(message.fieldNames())
          .containsExactlyInAnyOrder(
              "msg_id",
              "chat_id",
              "kind",
              "author",
              "peer",
              "ts",
              "hlc",
              "msg_type",
              "text",
              "origin",
              "sig",
              "sig_version");
      assertThat(message.getString("text")).isEqualTo("wörld \"\\\n\t\u0001 👋");
      assertThat(message.getString("kind")).isEqualTo("dm");
      assertThat(message.getString("author")).isEqualTo(alice.address().toString());
      assertThat(message.getString("peer")).isEqualTo(bob.address().toString());
      assertThat(message.getString("origin")).isEqualTo(node.id.toString());
      assertThat(page.json().getValue("next")).isNull();
    }
  }

  @Test
  void an_integer_may_be_written_with_a_fraction_of_zero() {
    Message message =
        Message.dialog(bob.address(), 1, "hello", Bytes.EMPTY, alice.unsigned(alice.ts));
    String body = "{\"text\":\"hello\",\"msg_type\":1.0}";

    String path = "/dialogs/" + bob.address() + "/messages";
    assertThat(alice.post(path, body, alice.headers(message)).status()).isEqualTo(202);
  }

  @Test
  void a_wallet_signature_is_accepted() {
    alice.version = SigningString.PERSONAL_SIGN;

    assertThat(alice.send(bob.address(), "by wallet").status()).isEqualTo(202);
    assertThat(messages(alice, bob.address(), "").getFirst().getInteger("sig_version"))
        .isEqualTo(2);
  }

  @Test
  void a_control_message_carries_bytes() {
    assertThat(alice.control(bob.address(), 1, new byte[] {0, 1, -1}).status()).isEqualTo(202);

    JsonObject message = messages(bob, alice.address(), "").getFirst();
    assertThat(message.getString("control")).isEqualTo("AAH/");
    assertThat(message.getInteger("msg_type")).isEqualTo(1);
    assertThat(message.getString("text")).isEmpty();
  }

  @Test
  void no_type_is_hidden_and_there_is_no_filter_for_one() {
    alice.control(bob.address(), 4, new byte[] {1});

    assertThat(messages(bob, alice.address(), ""))
        .extracting(message -> message.getInteger("msg_type"))
        .containsExactly(4);
    assertThat(read(bob, alice.address(), "?only=parts").field()).isEqualTo("only");
  }

  @Test
  void a_control_message_needs_a_type_and_bytes() {
    String path = "/dialogs/" + bob.address() + "/control";
    Map<String, String> headers = alice.requestHeaders("POST", path, "", alice.ts);

    assertThat(alice.post(path, HttpTestUser.control(0, new byte[1]), headers).field())
        .isEqualTo("msg_type");
    assertThat(alice.post(path, HttpTestUser.control(1, new byte[0]), headers).field())
        .isEqualTo("control");
    assertThat(alice.post(path, "{\"control\":\"AA==\"}", headers).field()).isEqualTo("msg_type");
    assertThat(alice.post(path, "{\"msg_type\":1}", headers).field()).isEqualTo("control");
  }

  @Test
  void the_after_cursor_continues_in_the_order_of_the_page() {
    for (int i = 0; i < 7; i++) {
      alice.send(bob.address(), "m" + i);
    }

    assertThat(allPages("?limit=3")).containsExactly("m6", "m5", "m4", "m3", "m2", "m1", "m0");
    assertThat(allPages("?limit=3&order=asc"))
        .containsExactly("m0", "m1", "m2", "m3", "m4", "m5", "m6");
  }

  private List<String> allPages(String query) {
    List<String> texts = new ArrayList<>();
    String next = "";
    while (next != null) {
      JsonObject page = read(bob, alice.address(), query + next).json();
      page.getJsonArray("messages").forEach(m -> texts.add(((JsonObject) m).getString("text")));
      next = page.getString("next") == null ? null : "&after=" + page.getString("next");
    }
    return texts;
  }

  @Test
  void a_timestamp_selects_newer_or_older_messages() {
    alice.send(bob.address(), "one");
    String stamp = alice.send(bob.address(), "two").json().getString("hlc");
    alice.send(bob.address(), "three");

    assertThat(messages(bob, alice.address(), "?order=asc&after=" + stamp))
        .extracting(message -> message.getString("text"))
        .containsExactly("three");
    assertThat(messages(bob, alice.address(), "?after=" + stamp))
        .extracting(message -> message.getString("text"))
        .containsExactly("one");
  }

  @Test
  void ascending_order_begins_with_the_oldest() {
    alice.send(bob.address(), "one");
    alice.send(bob.address(), "two");

    assertThat(messages(bob, alice.address(), "?order=asc&limit=1"))
        .extracting(message -> message.getString("text"))
        .containsExactly("one");
  }

  @Test
  void a_time_range_limits_the_messages() {
    alice.send(bob.address(), "now");
    long now = System.currentTimeMillis();

    assertThat(messages(bob, alice.address(), "?from_ts=" + (now + 60_000))).isEmpty();
    assertThat(messages(bob, alice.address(), "?to_ts=" + (now - 60_000))).isEmpty();
    assertThat(messages(bob, alice.address(), "?from_ts=0&to_ts=" + (now + 1))).hasSize(1);
  }

  @Test
  void a_large_page_ends_early_and_the_next_one_continues() {
    String long64k = "x".repeat(64 * 1024);
    for (int i = 0; i < 20; i++) {
      assertThat(alice.send(bob.address(), long64k).body()).contains("accepted");
    }

    List<Integer> pages = new ArrayList<>();
    String next = "";
    while (next != null) {
      Reply page = read(bob, alice.address(), "?limit=20" + next);
      assertThat(page.body().length()).isLessThan(700_000);
      pages.add(page.json().getJsonArray("messages").size());
      next = page.json().getString("next");
      next = next == null ? null : "&after=" + next;
    }
    assertThat(pages).hasSizeGreaterThan(1).allSatisfy(got -> assertThat(got).isPositive());
    assertThat(pages.stream().mapToInt(got -> got).sum()).isEqualTo(20);
  }

  @Test
  void read_progress_never_decreases() {
    long position = Long.parseLong(alice.send(bob.address(), "hi").json().getString("hlc"));

    Reply first = bob.mark(alice.address(), position);
    assertThat(first.status()).isEqualTo(202);
    assertThat(first.json().fieldNames()).containsExactlyInAnyOrder("position", "status");
    assertThat(first.json().getString("position")).isEqualTo(Long.toString(position));
    assertThat(bob.mark(alice.address(), position - 1).status()).isEqualTo(200);
    assertThat(bob.mark(alice.address(), position - 1).json().getString("status"))
        .isEqualTo("known");
    assertThat(conversation(bob).getString("read_position")).isEqualTo(Long.toString(position));
  }

  @Test
  void both_users_learn_how_far_the_other_has_read() {
    String position = alice.send(bob.address(), "hi").json().getString("hlc");
    assertThat(conversation(alice).containsKey("peer_read")).isFalse();
    assertThat(read(alice, bob.address(), "").json().containsKey("peer_read")).isFalse();

    bob.mark(alice.address(), Long.parseLong(position));
    JsonObject read = new JsonObject().put("position", position).put("ts", bob.ts);
    assertThat(conversation(alice).getJsonObject("peer_read")).isEqualTo(read);
    assertThat(read(alice, bob.address(), "").json().getJsonObject("peer_read")).isEqualTo(read);
    assertThat(conversation(bob).containsKey("peer_read")).isFalse();
  }

  @Test
  void a_stranger_does_not_learn_what_somebody_reads() {
    long position = Long.parseLong(alice.send(bob.address(), "hi").json().getString("hlc"));
    bob.mark(alice.address(), position);

    HttpTestUser stranger = new HttpTestUser(node);
    stranger.send(bob.address(), "what do you read?");
    assertThat(conversation(stranger).containsKey("peer_read")).isFalse();
    assertThat(read(stranger, bob.address(), "").json().containsKey("peer_read")).isFalse();
  }

  @Test
  void the_inbox_shows_a_preview_and_the_unread_count() {
    alice.send(bob.address(), "👋".repeat(200));

    JsonObject line = conversation(bob);
    assertThat(line.getString("chat_id"))
        .isEqualTo(Ids.dmChat(alice.address(), bob.address()).toHex());
    assertThat(line.getString("kind")).isEqualTo("dm");
    assertThat(line.getString("peer")).isEqualTo(alice.address().toString());
    assertThat(line.getInteger("unread")).isEqualTo(1);
    assertThat(line.getBoolean("unread_capped")).isFalse();
    JsonObject message =
        read(bob, alice.address(), "").json().getJsonArray("messages").getJsonObject(0);
    assertThat(line.getJsonObject("last")).isEqualTo(message);
    assertThat(line.getString("last_hlc")).isEqualTo(message.getString("hlc"));
    assertThat(conversation(alice).getInteger("unread")).isZero();
  }

  @Test
  void the_inbox_has_the_whole_newest_message_or_only_its_hlc() {
    byte[] control = new byte[Preview.CONTROL_BYTES];
    alice.control(bob.address(), 1, control);
    JsonObject last = conversation(bob).getJsonObject("last");
    assertThat(last.getString("control")).isEqualTo(Base64.getEncoder().encodeToString(control));

    alice.control(bob.address(), 1, new byte[Preview.CONTROL_BYTES + 1]);
    assertThat(conversation(bob).fieldNames()).contains("last_hlc").doesNotContain("last");

    alice.send(bob.address(), "a".repeat(Preview.TEXT_BYTES + 1));
    assertThat(conversation(bob).fieldNames()).contains("last_hlc").doesNotContain("last");
  }

  @Test
  void a_full_page_of_the_inbox_leaves_out_the_remaining_messages() {
    // JSON needs six bytes for each of these characters.
    String text = "\1".repeat(Preview.TEXT_BYTES);
    int dialogs = UsersApi.FULL_INBOX_BYTES / (6 * Preview.TEXT_BYTES) + 2;
    for (int i = 0; i < dialogs; i++) {
      alice.send(new HttpTestUser(node).address(), text);
    }

    JsonArray lines = alice.get("/conversations?limit=500").json().getJsonArray("conversations");
    assertThat(lines).hasSize(dialogs);
    assertThat(lines.getJsonObject(0).fieldNames()).contains("last");
    assertThat(lines.getJsonObject(dialogs - 1).fieldNames())
        .contains("last_hlc")
        .doesNotContain("last");
  }

  @Test
  void an_inbox_is_read_in_pages() {
    for (int i = 0; i < 3; i++) {
      alice.send(new HttpTestUser(node).address(), "hi");
    }

    JsonObject first = alice.get("/conversations?limit=2").json();
    JsonObject second = alice.get("/conversations?after=" + first.getString("next")).json();
    assertThat(first.getString("next")).matches("[0-9a-f]{98}");
    assertThat(first.getJsonArray("conversations")).hasSize(2);
    assertThat(second.getJsonArray("conversations")).hasSize(1);
    assertThat(second.getValue("next")).isNull();
  }

  @Test
  void requests_are_listed_apart_until_they_are_answered() {
    alice.send(bob.address(), "hello");
    assertThat(conversation(bob).getBoolean("accepted")).isFalse();
    assertThat(conversation(alice).getBoolean("accepted")).isTrue();
    assertThat(listed(bob, "requests")).isEqualTo(1);
    assertThat(listed(bob, "accepted")).isZero();

    bob.send(alice.address(), "hi");
    assertThat(listed(bob, "requests")).isZero();
    assertThat(listed(bob, "accepted")).isEqualTo(1);
    assertThat(bob.get("/conversations?only=friends").code()).isEqualTo("validation");
  }

  private static int listed(HttpTestUser user, String only) {
    return user.get("/conversations?only=" + only).json().getJsonArray("conversations").size();
  }

  @Test
  void an_identity_is_what_its_user_published_last() {
    assertThat(alice.publish("one".getBytes(StandardCharsets.UTF_8)).status()).isEqualTo(202);
    assertThat(alice.publish("two".getBytes(StandardCharsets.UTF_8)).json().fieldNames())
        .containsExactlyInAnyOrder("hlc", "status");

    JsonObject identity = bob.get("/identity/" + alice.address()).json();
    assertThat(identity.getString("blob")).isEqualTo("dHdv");
    assertThat(identity.getString("address")).isEqualTo(alice.address().toString());
    assertThat(identity.fieldNames())
        .containsExactlyInAnyOrder("address", "blob", "ts", "hlc", "origin", "sig", "sig_version");
  }

  @Test
  void one_request_gets_the_identities_of_those_who_have_one() {
    alice.publish("one".getBytes(StandardCharsets.UTF_8));
    bob.publish("two".getBytes(StandardCharsets.UTF_8));
    Address nobody = new HttpTestUser(node).address();

    Reply reply = bob.identities(List.of(alice.address(), nobody, bob.address(), alice.address()));

    assertThat(reply.json().getJsonArray("identities"))
        .containsExactlyInAnyOrder(
            bob.get("/identity/" + alice.address()).json(),
            bob.get("/identity/" + bob.address()).json());
  }

  @Test
  void an_identity_is_returned_only_if_its_time_and_digest_are_higher_than_the_known_ones() {
    alice.publish("one".getBytes(StandardCharsets.UTF_8));
    long ts = bob.get("/identity/" + alice.address()).json().getLong("ts");
    String digest =
        Identity.Version.of(Bytes.of("one".getBytes(StandardCharsets.UTF_8)), ts).digest().toHex();

    assertThat(newerThan(ts, digest)).isEmpty();
    assertThat(newerThan(ts, "00".repeat(32))).hasSize(1);
    assertThat(newerThan(ts, "ff".repeat(32))).isEmpty();
    assertThat(newerThan(ts - 1, "ff".repeat(32))).hasSize(1);
    assertThat(newerThan(ts + 1, "00".repeat(32))).isEmpty();
  }

  private JsonArray newerThan(long ts, String digest) {
    JsonObject known =
        JsonObject.of("address", alice.address().toString(), "ts", ts, "digest", digest);
    JsonObject body = JsonObject.of("addresses", JsonArray.of(), "known", JsonArray.of(known));
    return bob.signed("POST", "/identities", body.encode()).json().getJsonArray("identities");
  }

  @Test
  void a_request_for_identities_names_at_most_256_users() {
    assertThat(bob.identities(Collections.nCopies(256, alice.address())).status()).isEqualTo(200);
    assertThat(bob.identities(Collections.nCopies(257, alice.address())).code())
        .isEqualTo("validation");
  }

  @Test
  void an_unpublished_identity_is_not_found() {
    Reply reply = bob.get("/identity/" + alice.address());

    assertThat(reply.status()).isEqualTo(404);
    assertThat(reply.code()).isEqualTo("not_found");
  }

  @Test
  void a_path_is_signed_as_it_was_sent() {
    alice.send(bob.address(), "hi");
    String encoded =
        "/dialogs/%30x" + alice.address().toString().substring(2) + "/messages?%6cimit=1";

    assertThat(bob.get(encoded).json().getJsonArray("messages")).hasSize(1);
  }

  @Test
  void an_address_in_a_path_may_be_of_any_case() {
    String upper = "0x" + bob.address().toHex().toUpperCase(java.util.Locale.ROOT);

    assertThat(alice.get("/dialogs/" + upper + "/messages").status()).isEqualTo(200);
  }

  private JsonObject conversation(HttpTestUser user) {
    return user.get("/conversations").json().getJsonArray("conversations").getJsonObject(0);
  }

  private static Reply read(HttpTestUser reader, Address peer, String query) {
    return reader.get("/dialogs/" + peer + "/messages" + query);
  }

  private static List<JsonObject> messages(HttpTestUser reader, Address peer, String query) {
    JsonArray messages = read(reader, peer, query).json().getJsonArray("messages");
    return messages.stream().map(JsonObject.class::cast).toList();
  }
}
