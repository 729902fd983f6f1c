package dev.parley.node.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.TestStream;
import dev.parley.node.http.TestStream.Block;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.signal.Signal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A typing signal reaches only who wants it, only from who may write, and is never stored.
class TypingAttackTest {

  @TempDir private static Path directory;
  private static HttpTestNode node;

  private final HttpTestUser alice = new HttpTestUser(node);
  private final HttpTestUser bob = new HttpTestUser(node);
  private final HttpTestUser mallory = new HttpTestUser(node);

  @BeforeAll
  static void start() {
    node = HttpTestNode.withStore(directory);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static TestStream listen(HttpTestUser user) {
    TestStream stream = TestStream.open(user, null);
    assertThat(stream.next().kind()).isEqualTo("ready");
    return stream;
  }

  /// Signals are sent at once, so one that does not come before a later message never comes.
  private void assertNoSignal(TestStream stream, HttpTestUser user) {
    user.send(user.address(), "note");
    assertThat(stream.next().kind()).isEqualTo("message");
  }

  private static String status(Reply reply) {
    return reply.json().getString("status");
  }

  /// Alice is the admin. Bob has accepted it.
  private Hash create(ChatKind kind, HttpTestUser... invited) {
    Bytes nonce = Bytes.of(new byte[16]);
    Hash chat = Ids.groupChat(alice.address(), kind, nonce);
    alice.ops(chat, alice.create(chat, nonce, kind, "Tea"));
    Stream.concat(Stream.of(bob), Stream.of(invited))
        .forEach(user -> alice.ops(chat, alice.add(chat, kind, user.address(), Role.MEMBER)));
    bob.markGroup(chat, 1);
    return chat;
  }

  @Test
  void a_flood_of_one_user_yields_one_signal_in_three_seconds() {
    bob.send(alice.address(), "hello");
    try (TestStream stream = listen(bob)) {
      assertThat(status(alice.signal(bob.address()))).isEqualTo("accepted");
      Block signal = stream.next();
      assertThat(signal.kind()).isEqualTo("signal");
      assertThat(signal.id()).isNull();
      assertThat(signal.data().getString("author")).isEqualTo(alice.address().toString());

      for (int i = 0; i < 20; i++) {
        assertThat(status(alice.signal(bob.address()))).isEqualTo("ignored");
      }
      assertNoSignal(stream, bob);

      alice.ts += Signal.INTERVAL_MS;
      alice.signal(bob.address());
      assertThat(stream.next().kind()).isEqualTo("signal");
    }
  }

  @Test
  void a_stranger_is_not_heard_and_cannot_tell() {
    mallory.send(bob.address(), "buy this");
    try (TestStream stream = listen(bob)) {
      assertThat(status(mallory.signal(bob.address()))).isEqualTo("accepted");
      assertNoSignal(stream, bob);
    }
  }

  @Test
  void a_signal_in_a_group_reaches_only_the_others_who_have_accepted_it() {
    Hash chat = create(ChatKind.GROUP, mallory);
    try (TestStream own = listen(alice);
        TestStream member = listen(bob);
        TestStream invited = listen(mallory)) {
      alice.signalGroup(chat);

      assertThat(member.next().data().getString("chat_id")).isEqualTo(chat.toHex());
      assertNoSignal(own, alice);
      assertNoSignal(invited, mallory);
    }
  }

  @Test
  void who_may_not_write_may_not_type() {
    Hash channel = create(ChatKind.CHANNEL);
    try (TestStream stream = listen(alice)) {
      assertThat(bob.signalGroup(channel).code()).isEqualTo("not_admin");
      assertThat(mallory.signalGroup(channel).code()).isEqualTo("not_member");
      assertThat(mallory.signalGroup(Hash.of(new byte[32])).code()).isEqualTo("not_member");
      assertNoSignal(stream, alice);
    }
  }

  @Test
  void forged_and_old_signals_are_refused() {
    assertThat(mallory.claiming(alice.address()).signal(bob.address()).code())
        .isEqualTo("bad_signature");
    alice.ts -= 31_000;
    assertThat(alice.signal(bob.address()).code()).isEqualTo("stale_timestamp");
  }

  @Test
  void a_signal_cannot_be_stored_as_a_message_nor_a_message_be_sent_as_a_signal() {
    String dialog = "/dialogs/" + bob.address();
    Map<String, String> ofSignal =
        alice.headers(Signal.dialog(bob.address(), alice.unsigned(alice.ts)));
    Map<String, String> ofMessage =
        alice.headers(
            Message.dialog(bob.address(), 0, "hi", Bytes.EMPTY, alice.unsigned(alice.ts)));

    assertThat(
            List.of(
                mallory.post(dialog + "/messages", "{\"text\":\"hi\"}", ofSignal),
                mallory.post(dialog + "/control", HttpTestUser.control(3, new byte[1]), ofSignal),
                mallory.post(dialog + "/messages/read", "{\"position\":\"1\"}", ofSignal),
                mallory.post(dialog + "/signal", "{}", ofMessage)))
        .extracting(Reply::code)
        .containsOnly("bad_signature");
    assertThat(alice.post(dialog + "/signal", "{}", ofSignal).status()).isEqualTo(202);
    assertThat(bob.get("/conversations").json().getJsonArray("conversations")).isEmpty();
  }
}
