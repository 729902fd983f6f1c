package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientTestNode;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Message;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptedClientTest {

  @TempDir static Path data;

  private static final TestClock CLOCK = new TestClock();

  private static ClientTestNode node;

  private TestDevice alice;
  private TestDevice bob;
  private TestDevice carol;

  @BeforeAll
  static void start() {
    node = ClientTestNode.at(data, CLOCK);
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

  /// The messages as the node has them.
  private static List<Message> stored(TestDevice reader, Recipient with) {
    return await(reader.client().plain().recordPage(with, MessageFilter.latest(500))).records();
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
    Draft reaction = Draft.of("👍", 100, Bytes.of(new byte[] {1}));
    await(alice.client().send(bob.recipient(), reaction, WriteConcern.COMMITTED));

    assertThat(bob.read(alice.recipient()).get(1).message().type()).isEqualTo(100);
    assertThat(bob.inbox().getFirst().unread()).isEqualTo(1);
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
    await(alice.client().keys().reset(_ -> {}));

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
    await(alice.client().plain().putIdentity(foreign, 0));

    assertThatThrownBy(() -> await(alice.client().setName("Alice")))
        .hasRootCauseMessage("identity has a format that this client doesn't know");
    assertThat(await(bob.client().plain().identity(alice.address())).orElseThrow().blob())
        .isEqualTo(foreign);
  }

  @Test
  void plain_text_is_sent_only_by_its_own_call() {
    Recipient stranger = new Recipient.Peer(SigningKey.random().address());

    assertThatThrownBy(() -> alice.send(stranger, "hello"))
        .hasCauseInstanceOf(NoEncryptionException.class);
    assertThat(stored(alice, stranger)).isEmpty();

    assertThat(alice.sendUnencrypted(stranger, "hello").isEncrypted()).isFalse();
    assertThatThrownBy(() -> alice.send(stranger, "again"))
        .hasCauseInstanceOf(NoEncryptionException.class);
    assertThat(alice.read(stranger))
        .extracting(ReadMessage::protection)
        .containsOnly(new Protection.None());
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
  void the_inbox_shows_previews_of_encrypted_messages() {
    Hash group = group(bob);
    alice.send(group, "one");
    alice.send(group, "two");
    alice.send(bob.recipient(), "three");

    assertThat(bob.inbox())
        .extracting(conversation -> conversation.last().text())
        .containsExactlyInAnyOrder("two", "three");
  }

  @Test
  void the_inbox_shows_a_preview_of_a_message_that_is_too_long_for_the_list() {
    alice.send(bob.recipient(), "ä".repeat(3_000));

    assertThat(bob.inbox())
        .extracting(conversation -> conversation.last().text())
        .containsExactly("ä".repeat(140));
  }

  @Test
  void notes_to_oneself_are_encrypted_too() {
    alice.send(alice.recipient(), "buy milk");

    assertThat(alice.texts(alice.recipient())).containsExactly("buy milk");
  }

  @Test
  void a_channel_is_encrypted_and_of_its_readers_only_reactions_count() {
    Hash channel =
        await(alice.groups().create(ChatKind.CHANNEL, "News", Map.of(bob.address(), Role.MEMBER)))
            .chat();
    Recipient to = new Recipient.Group(channel);
    bob.send(to, "a key of his own");
    Hash news = alice.send(channel, "news").receipt().key();

    await(bob.client().send(to, Content.Reaction.of(news, "👍").toDraft(), WriteConcern.COMMITTED));
    bob.sendUnencrypted(to, "plain");

    assertThat(alice.read(to))
        .extracting(read -> read.content().text())
        .containsExactly("news", "👍");
    assertThat(alice.keyIds(channel)).hasSize(2);
  }

  @Test
  void the_old_group_learns_of_its_renewal_in_an_encrypted_message() {
    Hash group = group(bob);

    Hash next = await(alice.client().renewGroup(group, Set.of())).chat();

    assertThat(bob.records(group, null)).singleElement().matches(SealedControl::isIn);
    assertThat(bob.read(new Recipient.Group(group)).getFirst().content())
        .isEqualTo(new Content.Moved(next));
  }
}
