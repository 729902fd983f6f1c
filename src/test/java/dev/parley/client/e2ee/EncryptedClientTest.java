package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ApiNode;
import dev.parley.client.Draft;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Message;
import dev.parley.protocol.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptedClientTest {

  @TempDir static Path data;

  private static final TestClock CLOCK = new TestClock();

  private static ApiNode node;

  private TestDevice alice;
  private TestDevice bob;
  private TestDevice carol;

  @BeforeAll
  static void start() {
    node = ApiNode.at(data, CLOCK);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void people() {
    alice = person();
    bob = person();
    carol = person();
    List.of(alice, bob, carol).forEach(TestDevice::check);
  }

  private static TestDevice person() {
    return TestDevice.create(node.url(), CLOCK);
  }

  private Hash group(TestDevice... others) {
    Map<Address, Role> members = new HashMap<>();
    for (TestDevice other : others) {
      members.put(other.address(), Role.MEMBER);
    }
    return await(alice.client().plain().groups().create(ChatKind.GROUP, "Tea", members)).chat();
  }

  /** The messages as the node has them. */
  private static List<Message> stored(TestDevice reader, Recipient with) {
    return await(reader.client().plain().messages(with, MessageFilter.latest(500))).messages();
  }

  @Test
  void both_users_of_a_dialog_can_read_what_the_node_cannot() {
    Sent sent = alice.send(bob.recipient(), "hello, Bob");
    bob.send(alice.recipient(), "hello, Alice");

    assertThat(sent.isEncrypted()).isTrue();
    assertThat(bob.texts(alice.recipient())).containsExactly("hello, Bob", "hello, Alice");
    assertThat(alice.texts(bob.recipient())).containsExactly("hello, Bob", "hello, Alice");
    assertThat(stored(bob, alice.recipient()))
        .allSatisfy(message -> assertThat(message.text()).isEmpty());
  }

  @Test
  void an_encrypted_text_counts_as_unread_and_anything_else_does_not() {
    alice.send(bob.recipient(), "hello");
    Draft reaction = new Draft("👍", 100, Bytes.of(new byte[] {1}));
    await(alice.client().send(bob.recipient(), reaction, WriteConcern.COMMITTED, Fallback.NONE));

    assertThat(bob.read(alice.recipient()).get(1).message().type()).isEqualTo(100);
    assertThat(
            await(bob.client().conversations(InboxFilter.ALL, 10, null))
                .conversations()
                .get(0)
                .unread())
        .isEqualTo(1);
  }

  @Test
  void a_name_is_published_with_the_key_and_others_see_it() {
    await(alice.client().setName("Alice"));

    Map<Address, String> names =
        await(bob.client().names(List.of(alice.address(), bob.address(), carol.address())));
    assertThat(names).isEqualTo(Map.of(alice.address(), "Alice"));
    assertThat(bob.send(alice.recipient(), "hello, Alice").isEncrypted()).isTrue();

    await(alice.client().setName(""));
    assertThat(await(alice.client().names(List.of(alice.address())))).isEmpty();
    assertThat(alice.texts(bob.recipient())).containsExactly("hello, Alice");
  }

  @Test
  void a_renewed_key_keeps_the_name() {
    await(alice.client().setName("Alice"));
    await(alice.client().keys().reset());

    assertThat(await(carol.client().names(List.of(alice.address())))).containsValue("Alice");
  }

  @Test
  void many_names_are_fetched_at_once() {
    List<Address> users = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      TestDevice user = person();
      await(user.client().setName("user " + i));
      users.add(user.address());
    }
    assertThat(await(bob.client().names(users))).hasSize(10);
  }

  @Test
  void a_name_does_not_replace_an_identity_of_another_format() {
    Bytes foreign = Bytes.of(new byte[] {1, 2, 3});
    await(alice.client().plain().putIdentity(foreign));

    assertThatThrownBy(() -> await(alice.client().setName("Alice")))
        .hasRootCauseMessage("identity has a format that this client doesn't know");
    assertThat(await(bob.client().plain().identity(alice.address())).orElseThrow().blob())
        .isEqualTo(foreign);
  }

  @Test
  void plain_text_is_sent_only_if_the_user_agrees() {
    Recipient stranger = new Recipient.Peer(SigningKey.random().address());

    assertThatThrownBy(() -> alice.send(stranger, "hello"))
        .hasCauseInstanceOf(NoEncryptionException.class);
    assertThat(stored(alice, stranger)).isEmpty();

    assertThat(alice.send(stranger, "hello", Fallback.PLAIN_TEXT).isEncrypted()).isFalse();
    assertThat(alice.send(stranger, "are you there?").isEncrypted()).isFalse();
    assertThat(alice.read(stranger))
        .extracting(ReadMessage::protection)
        .containsOnly(new Protection.None());
  }

  @Test
  void messages_are_encrypted_once_the_peer_publishes_a_key() {
    TestDevice dora = person();
    alice.send(dora.recipient(), "hello", Fallback.PLAIN_TEXT);
    dora.check();
    CLOCK.advance(java.time.Duration.ofHours(25));

    assertThat(alice.send(dora.recipient(), "hello", Fallback.PLAIN_TEXT).isEncrypted()).isTrue();
  }

  @Test
  void a_minute_after_a_key_reset_nobody_encrypts_to_the_old_key() {
    Hash group = group(bob, carol);
    alice.send(group, "before");
    carol.send(bob.recipient(), "before");
    DeviceStore stolen = DeviceStore.inMemory();
    stolen.update(empty -> bob.store().read());
    await(bob.client().keys().reset());
    CLOCK.advance(java.time.Duration.ofSeconds(61));

    alice.send(group, "after");
    carol.send(bob.recipient(), "after");

    TestDevice thief = TestDevice.of(node.url(), CLOCK, bob.key(), stolen);
    assertThat(thief.texts(group)).contains("before").doesNotContain("after");
    assertThat(thief.texts(carol.recipient())).contains("before").doesNotContain("after");
    assertThat(bob.texts(group)).contains("after");
  }

  @Test
  void all_members_of_a_group_read_what_each_of_them_writes() {
    Hash group = group(bob, carol);
    alice.send(group, "tea?");
    alice.send(group, "or coffee?");
    bob.send(group, "tea");

    for (TestDevice reader : List.of(alice, bob, carol)) {
      assertThat(reader.texts(group)).containsExactly("tea?", "or coffee?", "tea");
    }
    assertThat(stored(bob, new Recipient.Group(group)))
        .allSatisfy(message -> assertThat(message.text()).isEmpty());
  }

  @Test
  void the_second_message_to_a_group_refers_to_the_keys_of_the_first() {
    Hash group = group(bob, carol);
    alice.send(group, "one");
    alice.send(group, "two");

    List<Message> newestFirst = stored(alice, new Recipient.Group(group));
    assertThat(newestFirst.get(0).control().length())
        .isLessThan(newestFirst.get(1).control().length());
    assertThat(
            bob.client()
                .plain()
                .messages(new Recipient.Group(group), MessageFilter.latest(1))
                .compose(page -> bob.client().open(new Recipient.Group(group), page.messages()))
                .result())
        .extracting(read -> read.message().text())
        .containsExactly("two");
  }

  @Test
  void a_removed_member_cannot_read_later_messages() {
    Hash group = group(bob, carol);
    alice.send(group, "all three");
    await(alice.client().plain().groups().remove(group, carol.address()));
    alice.seesChange(group);
    alice.send(group, "only two");

    List<Message> stored = stored(alice, new Recipient.Group(group));
    Opener removed = new Opener(carol.address(), new Device(carol.store()));
    assertThat(removed.open(stored.get(1), null).message().text()).isEqualTo("all three");
    assertThat(removed.open(stored.get(0), null).protection())
        .isEqualTo(new Protection.Unreadable(Protection.Reason.NO_KEY));
  }

  @Test
  void members_without_a_key_are_named() {
    TestDevice dora = person();
    Hash group = group(bob, dora);

    Sent sent = alice.send(group, "hello");
    assertThat(sent.isEncrypted()).isTrue();
    assertThat(sent.excluded()).containsExactly(dora.address());
    assertThat(bob.read(new Recipient.Group(group)).get(0).protection())
        .isInstanceOfSatisfying(
            Protection.Encrypted.class,
            how -> assertThat(how.excluded()).containsExactly(dora.address()));
    assertThat(alice.send(new Recipient.Group(group), "hi", Fallback.PLAIN_TEXT).isEncrypted())
        .isFalse();
  }

  @Test
  void channels_are_not_encrypted() {
    Hash channel = await(alice.client().plain().groups().create(ChatKind.CHANNEL, "News")).chat();

    assertThat(alice.send(channel, "hello, all").isEncrypted()).isFalse();
    assertThat(alice.texts(channel)).containsExactly("hello, all");
  }

  @Test
  void newcomers_read_old_messages_once_a_member_has_given_them_the_keys() {
    Hash group = group(bob);
    alice.send(group, "before");
    bob.send(group, "also before");
    await(alice.client().plain().groups().add(group, carol.address(), Role.MEMBER));
    assertThat(carol.texts(group))
        .containsExactly(
            "[encrypted for a key that this device does not have]",
            "[encrypted for a key that this device does not have]");

    KeyOffer offer = await(alice.client().offerKeys(new Recipient.Group(group), carol.address()));
    await(alice.client().send(offer));

    assertThat(carol.texts(group)).containsExactly("before", "also before");
    TestDevice later = TestDevice.of(node.url(), CLOCK, carol.key(), carol.store());
    assertThat(later.texts(group)).containsExactly("before", "also before");
  }

  @Test
  void a_user_who_lost_keys_requests_those_of_unreadable_messages() {
    alice.send(bob.recipient(), "one");
    bob.send(alice.recipient(), "two");
    TestDevice other = TestDevice.of(node.url(), CLOCK, bob.key(), DeviceStore.inMemory());
    await(other.client().keys().reset());

    assertThat(await(other.client().askForKeys(alice.recipient(), alice.address()))).isEqualTo(2);
    List<ReadMessage> atAlice = alice.read(bob.recipient());
    KeyRequest request = KeyRequest.of(atAlice.get(atAlice.size() - 1)).orElseThrow();
    assertThat(request.asker()).isEqualTo(bob.address());
    KeyOffer offer = await(alice.client().offerKeys(bob.recipient(), request));
    assertThat(offer.messages()).isEqualTo(2);
    await(alice.client().send(offer));

    assertThat(other.texts(alice.recipient())).startsWith("one", "two");
    assertThat(await(other.client().askForKeys(alice.recipient(), alice.address()))).isZero();
  }

  @Test
  void the_inbox_shows_previews_of_encrypted_messages() {
    Hash group = group(bob);
    alice.send(group, "one");
    alice.send(group, "two");
    alice.send(bob.recipient(), "three");

    assertThat(await(bob.client().conversations(InboxFilter.ALL, 10, null)).conversations())
        .extracting(conversation -> conversation.last().text())
        .containsExactlyInAnyOrder("two", "three");
  }

  @Test
  void the_inbox_shows_a_preview_of_a_message_that_is_too_long_for_the_list() {
    alice.send(bob.recipient(), "ä".repeat(3_000));

    assertThat(await(bob.client().conversations(InboxFilter.ALL, 10, null)).conversations())
        .extracting(conversation -> conversation.last().text())
        .containsExactly("ä".repeat(140));
  }

  @Test
  void notes_to_oneself_are_encrypted_too() {
    alice.send(alice.recipient(), "buy milk");

    assertThat(alice.texts(alice.recipient())).containsExactly("buy milk");
  }

  @Test
  void a_key_is_found_behind_a_full_page_of_other_messages() {
    Map<Address, Role> others = Map.of(bob.address(), Role.MEMBER, carol.address(), Role.MEMBER);
    Hash chat =
        await(alice.client().plain().groups().create(ChatKind.GROUP, "Busy", others)).chat();
    Recipient group = new Recipient.Group(chat);
    for (int i = 0; i < 20; i++) {
      await(
          carol
              .client()
              .plain()
              .send(group, Draft.text(i + "x".repeat(60_000)), WriteConcern.COMMITTED));
    }
    CLOCK.advance(Duration.ofMillis(100));
    alice.send(group, "with the key");
    alice.send(group, "without the key");

    ReadPage newest = await(bob.client().messages(group, MessageFilter.latest(1)));

    assertThat(newest.messages().get(0).message().text()).isEqualTo("without the key");
  }
}
