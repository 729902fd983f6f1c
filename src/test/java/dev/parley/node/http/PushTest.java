package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.OptionsEditor;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.LocalPushService.Notification;
import dev.parley.node.push.PushOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.MentionHint;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.AlgorithmParameters;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who gets notifications of what. Every response is also checked against openapi.json.
@Tag("slow")
class PushTest {

  @TempDir private Path directory;
  private LocalPushService service;
  private HttpTestNode node;
  private HttpTestUser alice;
  private HttpTestUser bob;

  @BeforeEach
  void start() throws Exception {
    service = new LocalPushService(directory);
    open(service.options(directory));
    alice = new HttpTestUser(node);
    bob = new HttpTestUser(node);
  }

  @AfterEach
  void stop() {
    node.close();
    service.close();
  }

  private void open(PushOptions options) {
    node = HttpTestNode.withPush(directory.resolve("db"), options);
  }

  @Test
  void a_message_of_a_friend_sends_a_notification_without_content() throws Exception {
    Notified alice = Notified.at(service, node, "/alice?a=b");
    Notification first = service.notifications.peek();

    assertThat(first.length()).isZero();
    assertThat(first.headers().get("TTL")).isEqualTo("86400");
    assertThat(first.headers().get("Urgency")).isEqualTo("high");
    assertThat(first.headers().get("Host")).isEqualTo(LocalPushService.HOST);
    String key = alice.user().get("/push").json().getString("key");
    String token = first.headers().get("Authorization").replaceAll("vapid t=|, k=.*", "");
    assertThat(first.headers().get("Authorization")).endsWith(", k=" + key);
    JsonObject claims =
        new JsonObject(new String(decode(token.split("\\.")[1]), StandardCharsets.UTF_8));
    assertThat(claims.getString("aud")).isEqualTo(Notified.ENDPOINT);
    assertThat(claims.getString("sub")).isEqualTo("mailto:operator@example.org");
    assertThat(claims.getLong("exp") - System.currentTimeMillis() / 1_000).isBetween(1L, 86_400L);
    assertThat(isSignedBy(key, token)).isTrue();
  }

  @Test
  void a_service_is_reached_over_ipv6() throws Exception {
    assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null, "no IPv6");
    stop();
    service = new LocalPushService(directory, "::1");
    open(service.options(directory));

    assertThat(Notified.at(service, node, "/alice").count()).isPositive();
  }

  @Test
  void a_user_with_the_page_open_is_not_notified_before_the_delay() {
    node.close();
    open(OptionsEditor.with(service.options(directory), "delay", Duration.ofHours(1)));
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    try (TestStream open = TestStream.open(alice.user(), null)) {
      assertThat(open.next().kind()).isEqualTo("ready");
      alice.getsNoneBy(alice::write, marker);
    }
    long before = alice.count();
    // The node may notice some time later that the stream is closed.
    await()
        .until(() -> {
          alice.write();
          return alice.count() > before;
        });
  }

  @Test
  void after_the_delay_only_what_is_still_unread_notifies() {
    node.close();
    open(OptionsEditor.with(service.options(directory), "delay", Duration.ofSeconds(3)));
    Notified reader = Notified.at(service, node, "/reader");
    Notified absent = Notified.at(service, node, "/absent");
    Notified marker = Notified.at(service, node, "/marker");
    try (TestStream one = TestStream.open(reader.user(), null);
        TestStream other = TestStream.open(absent.user(), null)) {
      assertThat(one.next().kind()).isEqualTo(other.next().kind()).isEqualTo("ready");
      reader.getsNoneBy(
          () -> {
            markRead(reader, reader.write());
            absent.writeAndAwait();
          },
          marker);
    }
  }

  private static void markRead(Notified reader, Reply sent) {
    long hlc = Long.parseLong(sent.json().getString("hlc"));
    assertThat(reader.user().mark(reader.friend().address(), hlc).status()).isEqualTo(202);
  }

  @Test
  void own_messages_and_messages_read_elsewhere_send_no_notification() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    alice.getsNoneBy(() -> alice.user().send(alice.friend().address(), "own"), marker);
  }

  @Test
  void each_message_notifies_and_the_latest_is_listed_until_it_is_read() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    long before = alice.count();
    alice.writeAndAwait();
    alice.writeAndAwait();
    Reply last = alice.write();
    await().until(() -> alice.count() == before + 3);

    assertThat(alice.news()).hasSize(1);
    assertThat(alice.news().getJsonObject(0).getMap())
        .containsEntry("msg_id", last.json().getString("msg_id"))
        .containsEntry("peer", alice.friend().address().toString());

    // It may be a delete, of which the browser must learn.
    Runnable change = () -> alice.friend().control(alice.user().address(), 3, new byte[] {1});
    change.run();
    await().until(() -> alice.count() == before + 4);

    markRead(alice, last);
    await().until(() -> alice.news().isEmpty());
    alice.getsNoneBy(change, marker);
  }

  @Test
  void the_delete_of_the_text_in_a_notification_notifies() {
    Notified alice = Notified.at(service, node, "/alice");
    HttpTestUser friend = alice.friend();
    markRead(alice, alice.write());
    String id = alice.write().json().getString("msg_id");
    await().until(() -> alice.news().encode().contains(id));
    // The earlier pushes have arrived after this.
    Notified.at(service, node, "/marker").writeAndAwait();
    long before = alice.count();

    friend.send(friend.message(alice.user().address(), Directive.erases(List.of(Hash.parse(id)))));

    await().until(() -> alice.count() > before);
  }

  @Test
  void the_heartbeat_of_a_call_does_not_repeat_its_notification() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    HttpTestUser friend = alice.friend();
    String id = alice.write().json().getString("msg_id");
    await().until(() -> alice.news().encode().contains(id));
    Message heartbeat = friend.message(alice.user().address(), 19, Directive.NONE);

    alice.getsNoneBy(() -> assertThat(friend.send(heartbeat).status()).isEqualTo(202), marker);
  }

  @Test
  void addressed_messages_and_responses_send_no_notification() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    HttpTestUser admin = alice.friend();
    Hash channel =
        admin.found(ChatKind.CHANNEL, Terms.NONE.with(Term.RESPONSES), alice.user(), bob);
    alice.user().markGroup(channel, 1);
    Message news = admin.message(channel, ChatKind.CHANNEL, Directive.NONE);
    admin.send(news);
    await().until(() -> alice.news().encode().contains(news.key().toHex()));
    Directive toAlice = Directive.to(List.of(alice.user().address()));

    alice.getsNoneBy(
        () -> {
          Reply grant = admin.send(admin.message(channel, ChatKind.CHANNEL, toAlice));
          Reply response = bob.sendTo(channel, ChatKind.CHANNEL, "me too");
          assertThat(List.of(grant, response)).allMatch(reply -> reply.status() == 202);
        },
        marker);
  }

  @Test
  void a_muted_chat_notifies_again_when_its_time_is_over() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    Hash chat = Ids.dmChat(alice.user().address(), alice.friend().address());
    alice.mute("{'muted':[{'chat_id':'%s'}]}", chat);
    alice.getsNoneBy(alice::write, marker);
    assertThat(alice.news()).isEmpty();

    long now = System.currentTimeMillis();
    alice.mute("{'muted':[{'chat_id':'%s','until_ts':%d}]}", chat, now + 3_600_000);
    alice.getsNoneBy(alice::write, marker);

    alice.mute("{'muted':[{'chat_id':'%s','until_ts':%d}]}", chat, now);
    alice.writeAndAwait();
  }

  @Test
  void a_hint_passes_a_mute_once_in_either_order_and_later_texts_do_not() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    Hash group = mutedGroup(alice, ChatKind.GROUP);
    Message first = bob.message(group, ChatKind.GROUP, Directive.NONE);
    Message second = bob.message(group, ChatKind.GROUP, Directive.NONE);
    Address to = alice.user().address();

    alice.getsNoneBy(() -> bob.send(first), marker);
    alice.getsOneBy(() -> hint(bob, first, to));
    alice.getsNoneBy(() -> hint(bob, second, to), marker);
    alice.getsOneBy(() -> bob.send(second));
    alice.getsNoneBy(
        () -> {
          hint(bob, second, to);
          bob.sendTo(group, ChatKind.GROUP, "later");
        },
        marker);

    assertThat(alice.news().getJsonObject(0).getMap())
        .containsEntry("msg_id", second.key().toHex())
        .containsEntry("cause", "mention");
    Directive erases = Directive.erases(List.of(second.key()));
    alice.getsOneBy(() ->
        bob.send(
            Message.group(
                group, ChatKind.GROUP, 13, "", Bytes.EMPTY, erases, bob.unsigned(++bob.ts))));
  }

  @Test
  void an_admins_delete_repeats_the_push_of_the_text_on_display() {
    Notified alice = Notified.at(service, node, "/alice");
    HttpTestUser admin = alice.friend();
    Hash group = admin.found(ChatKind.GROUP, Terms.NONE, alice.user(), bob);
    alice.user().markGroup(group, 1);
    Message text = bob.message(group, ChatKind.GROUP, Directive.NONE);
    alice.getsOneBy(() -> bob.send(text));
    Directive erases = Directive.erases(List.of(text.key()));

    alice.getsOneBy(() ->
        admin.send(
            Message.group(
                group, ChatKind.GROUP, 13, "", Bytes.EMPTY, erases, admin.unsigned(++admin.ts))));
  }

  @Test
  void a_hint_adds_no_push_without_a_mute() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    Message text = bob.message(mutedGroup(alice, ChatKind.GROUP), ChatKind.GROUP, Directive.NONE);
    alice.mute("{}");

    alice.getsOneBy(() -> bob.send(text));
    alice.getsNoneBy(() -> hint(bob, text, alice.user().address()), marker);
  }

  @Test
  void other_ephemeral_messages_are_never_pushed() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    Hash group = mutedGroup(alice, ChatKind.GROUP);
    alice.mute("{}");
    alice.writeAndAwait();
    HttpTestUser friend = alice.friend();
    Address user = alice.user().address();

    for (Address to : List.of(user, MentionHint.ALL)) {
      for (Message message : List.of(friend.ephemeral(user, to), friend.ephemeral(group, to))) {
        alice.getsNoneBy(() -> assertThat(friend.send(message).status()).isEqualTo(202), marker);
      }
    }
  }

  @Test
  void only_an_admin_mentions_all() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    Hash group = mutedGroup(alice, ChatKind.GROUP);

    alice.getsNoneBy(() -> mention(bob, group, ChatKind.GROUP, MentionHint.ALL), marker);
    alice.getsOneBy(() -> mention(alice.friend(), group, ChatKind.GROUP, MentionHint.ALL));
  }

  @Test
  void a_hint_is_ignored_for_a_response_and_for_a_foreign_read_or_blocked_text() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    Hash channel = mutedGroup(alice, ChatKind.CHANNEL);
    HttpTestUser admin = alice.friend();
    Address to = alice.user().address();
    Message text = admin.message(channel, ChatKind.CHANNEL, Directive.NONE);
    long hlc = Long.parseLong(admin.send(text).json().getString("hlc"));

    alice.getsNoneBy(() -> mention(bob, channel, ChatKind.CHANNEL, to), marker);
    alice.getsNoneBy(() -> hint(bob, text, to), marker);
    alice.user().markGroup(channel, hlc);
    admin.sendTo(channel, ChatKind.CHANNEL, "unread");
    alice.getsNoneBy(() -> hint(admin, text, to), marker);
    alice.mute("{'muted':[{'chat_id':'%s'}],'blocked':['%s']}", channel, admin.address());
    alice.getsNoneBy(() -> mention(admin, channel, ChatKind.CHANNEL, to), marker);
  }

  @Test
  void a_flood_of_mentions_is_limited_and_holds_up_nobody_else() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    Hash group = mutedGroup(alice, ChatKind.GROUP);
    Address to = alice.user().address();
    for (int i = 0; i < 5; i++) {
      alice.getsOneBy(() -> mention(bob, group, ChatKind.GROUP, to));
    }

    alice.getsNoneBy(() -> mention(bob, group, ChatKind.GROUP, to), marker);
    alice.getsOneBy(() -> mention(alice.friend(), group, ChatKind.GROUP, to));
  }

  /// Creates a chat of a user and Bob, with the user's friend as its admin.
  private Hash mutedGroup(Notified member, ChatKind kind) {
    Terms terms = kind == ChatKind.CHANNEL ? Terms.NONE.with(Term.RESPONSES) : Terms.NONE;
    Hash group = member.friend().found(kind, terms, member.user(), bob);
    member.mute("{'muted':[{'chat_id':'%s'}]}", group);
    member.user().markGroup(group, 1);
    return group;
  }

  private static void mention(HttpTestUser author, Hash chat, ChatKind kind, Address user) {
    Message text = author.message(chat, kind, Directive.NONE);
    assertThat(author.send(text).status()).isEqualTo(202);
    hint(author, text, user);
  }

  private static void hint(HttpTestUser author, Message text, Address user) {
    Directive to = Directive.to(List.of(user)).withUntil(author.ts + Hlc.DAY_MS);
    Message hint =
        Message.group(
            text.chat(),
            text.kind(),
            0,
            text.key().toHex(),
            Bytes.EMPTY,
            to,
            author.unsigned(++author.ts));
    assertThat(author.send(hint).status()).isEqualTo(202);
  }

  @Test
  void a_blocked_person_notifies_nowhere_and_neither_does_a_group_that_he_began() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    Hash shared = createGroup(bob, 1);
    alice.mute("{'blocked':['%s']}", bob.address());
    add(bob, shared, alice);
    alice.user().sendTo(shared, ChatKind.GROUP, "hello");

    alice.getsNoneBy(
        () -> {
          bob.send(alice.user().address(), "hi");
          bob.sendTo(shared, ChatKind.GROUP, "hi");
          Hash trap = createGroup(bob, 2);
          add(bob, trap, alice);
          add(bob, trap, marker);
          assertThat(marker.user().sendTo(trap, ChatKind.GROUP, "hi").status()).isEqualTo(202);
        },
        marker);
    alice.writeAndAwait();
  }

  @Test
  void the_longest_lists_of_mutes_are_taken_from_subscribers_and_longer_ones_are_refused() {
    JsonObject chat =
        new JsonObject().put("chat_id", "ab".repeat(32)).put("until_ts", (1L << 47) - 1);
    JsonObject lists =
        new JsonObject()
            .put("muted", Collections.nCopies(500, chat))
            .put("blocked", Collections.nCopies(500, bob.address().toString()));
    assertThat(alice.signed("PUT", "/push", lists.encode()).code()).isEqualTo("not_found");
    subscribe(alice, "/one");
    assertThat(alice.signed("PUT", "/push", lists.encode()).json().getInteger("entries"))
        .isEqualTo(1_000);

    String tooLong = lists.put("muted", Collections.nCopies(501, chat)).encode();
    for (String bad : List.of(tooLong, "{\"muted\":[{}]}", "{\"blocked\":[\"bob\"]}")) {
      assertThat(alice.signed("PUT", "/push", bad).code()).isEqualTo("validation");
    }
  }

  @Test
  void an_invitation_to_a_group_that_was_accepted_before_does_not_notify() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    HttpTestUser admin = new HttpTestUser(node);
    Hash chat = createGroup(admin, 1);
    alice.getsNoneBy(() -> add(admin, chat, alice), marker);

    assertThat(alice.user().sendTo(chat, ChatKind.GROUP, "hello").status()).isEqualTo(202);
    admin.ops(chat, admin.remove(chat, ChatKind.GROUP, alice.user().address()));
    alice.getsNoneBy(() -> add(admin, chat, alice), marker);
  }

  @Test
  void the_first_message_and_the_invitation_of_a_co_member_notify() {
    Notified alice = Notified.at(service, node, "/alice");
    Notified marker = Notified.at(service, node, "/marker");
    Hash shared = createGroup(bob, 1);
    add(bob, shared, alice);
    Runnable bobWrites = () -> bob.send(alice.user().address(), "hi");
    alice.getsNoneBy(bobWrites, marker);
    alice.getsNoneBy(() -> alice.user().sendTo(shared, ChatKind.GROUP, "hello"), marker);

    long before = alice.count();
    bobWrites.run();
    await().until(() -> alice.count() == before + 1);
    add(bob, createGroup(bob, 2), alice);
    await().until(() -> alice.count() == before + 2);
  }

  private static Hash createGroup(HttpTestUser admin, int number) {
    Bytes nonce = Bytes.of(ByteBuffer.allocate(16).putInt(number).array());
    Hash chat = Ids.groupChat(admin.address(), ChatKind.GROUP, nonce);
    JsonObject create = admin.create(chat, nonce, ChatKind.GROUP, "Hiking");
    assertThat(admin.ops(chat, create).status()).isLessThan(300);
    return chat;
  }

  private static void add(HttpTestUser admin, Hash chat, Notified user) {
    JsonObject op = admin.add(chat, ChatKind.GROUP, user.user().address(), Role.MEMBER);
    assertThat(admin.ops(chat, op).status()).isLessThan(300);
  }

  @Test
  void a_browser_that_has_unsubscribed_is_forgotten() {
    Notified alice = Notified.at(service, node, LocalPushService.GONE);
    await().until(() -> alice.subscriptions().isEmpty());
  }

  @Test
  void subscriptions_are_listed_renewed_and_removed() {
    String id = subscribe(alice, "/one").json().getString("id");
    assertThat(subscribe(alice, "/one").json().getString("id")).isEqualTo(id);
    assertThat(subscribe(bob, "/one").json().getString("id")).isNotEqualTo(id);
    assertThat(subscriptions(alice))
        .isEqualTo(
            new JsonArray().add(new JsonObject().put("id", id).put("host", LocalPushService.HOST)));

    assertThat(bob.signed("DELETE", "/push/" + id, null).status()).isEqualTo(404);
    assertThat(alice.signed("DELETE", "/push/" + id, null).json().getString("id")).isEqualTo(id);
    assertThat(alice.signed("DELETE", "/push/" + id, null).code()).isEqualTo("not_found");
    assertThat(subscriptions(alice)).isEmpty();
  }

  @Test
  void key_and_subscriptions_survive_a_restart_and_are_private_to_the_owner() throws Exception {
    subscribe(alice, "/one");
    String key = alice.get("/push").json().getString("key");
    assertThat(decode(key)).hasSize(65).startsWith(4);
    node.close();
    for (String file : new String[] {"push", "push.key", "push-keyring"}) {
      assertThat(
              PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(file))))
          .isEqualTo("rw-------");
    }
    open(service.options(directory));
    HttpTestUser again = new HttpTestUser(node, alice.key);
    assertThat(again.get("/push").json().getString("key")).isEqualTo(key);
    assertThat(subscriptions(again)).hasSize(1);
  }

  @Test
  void a_node_with_a_damaged_key_works_without_notifications() throws Exception {
    node.close();
    Files.writeString(directory.resolve("push.key"), "damaged");
    open(service.options(directory));
    assertThat(new HttpTestUser(node, alice.key).get("/push").code()).isEqualTo("unavailable");
    assertThat(Files.readString(directory.resolve("push.key"))).isEqualTo("damaged");
  }

  private static Reply subscribe(HttpTestUser user, String path) {
    return Notified.subscribe(user, Notified.ENDPOINT + path);
  }

  private static JsonArray subscriptions(HttpTestUser user) {
    return user.get("/push").json().getJsonArray("subscriptions");
  }

  private static byte[] decode(String base64) {
    return Base64.getUrlDecoder().decode(base64);
  }

  static boolean isSignedBy(String key, String token) throws Exception {
    AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
    curve.init(new ECGenParameterSpec("secp256r1"));
    byte[] point = decode(key);
    ECPoint at =
        new ECPoint(
            new BigInteger(1, Arrays.copyOfRange(point, 1, 33)),
            new BigInteger(1, Arrays.copyOfRange(point, 33, 65)));
    PublicKey known =
        KeyFactory.getInstance("EC")
            .generatePublic(new ECPublicKeySpec(at, curve.getParameterSpec(ECParameterSpec.class)));
    Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initVerify(known);
    int end = token.lastIndexOf('.');
    signature.update(token.substring(0, end).getBytes(StandardCharsets.US_ASCII));
    return signature.verify(decode(token.substring(end + 1)));
  }
}
