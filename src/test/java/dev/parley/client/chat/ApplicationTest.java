package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.StorageException;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Markup;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.UnusableKeyException;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What an application does with a chat client, through the stable API alone.
@Tag("slow")
class ApplicationTest {

  @TempDir private Path directory;

  private Vertx vertx;
  private ClientTestNode node;

  @BeforeEach
  void start() {
    vertx = Vertx.vertx();
    node = ClientTestNode.start(directory.resolve("data"));
  }

  @AfterEach
  void stop() {
    await(vertx.close());
    node.close();
  }

  private ChatClient client(SigningKey key, ChatStorage storage) {
    return ChatClient.create(vertx, ClientOptions.of(node.url(), key), storage);
  }

  private ChatClient newUser(SigningKey key) {
    ChatClient chat = client(key, ChatStorage.inMemory());
    await(chat.publishKey());
    return chat;
  }

  private static Recipient to(ChatClient user) {
    return new Recipient.Peer(user.address());
  }

  private static ChatMessage newest(ChatClient reader, Recipient chat) {
    return await(reader.messages(chat, MessageFilter.latest(1))).page().messages().getFirst();
  }

  private static void write(ChatClient sender, ChatClient reader, String text) {
    await(sender.send(to(reader), Outgoing.of(text).withConcern(WriteConcern.COMMITTED)));
  }

  @Test
  void a_device_without_the_secret_does_not_replace_a_published_key() {
    SigningKey key = SigningKey.random();
    ChatClient first = newUser(key);
    ChatClient second = client(key, ChatStorage.inMemory());

    assertThatThrownBy(() -> await(second.publishKey()))
        .hasCauseInstanceOf(MissingKeysException.class);

    await(first.publishKey());
    ChatClient friend = newUser(SigningKey.random());
    write(friend, first, "still readable");
    assertThat(newest(first, to(friend)).text()).isEqualTo("still readable");
  }

  @Test
  void a_copy_of_a_created_key_file_reads_the_messages() throws IOException {
    Path file = directory.resolve("bot.json");
    Account created = Account.create(file, "try".toCharArray());
    Path copy = Files.copy(file, directory.resolve("copy.json"));
    ChatClient bot = client(created.key(), created.storage());
    await(bot.publishKey());
    ChatClient friend = newUser(SigningKey.random());
    write(friend, bot, "hello");

    Account opened = Account.open(copy, "try"::toCharArray);

    assertThat(newest(client(opened.key(), opened.storage()), to(friend)).text())
        .isEqualTo("hello");
    assertThatThrownBy(() -> Account.create(file, "try".toCharArray()))
        .isInstanceOf(FileAlreadyExistsException.class);
  }

  @Test
  void an_application_sends_its_own_kind_of_message_encrypted() {
    ChatClient alice = newUser(SigningKey.random());
    ChatClient bob = newUser(SigningKey.random());
    Content move = new Content.Unknown(Draft.control(200, Bytes.of(new byte[] {4, 2})));

    await(alice.send(to(bob), move));

    ChatMessage message = newest(bob, to(alice));
    assertThat(message.content()).isEqualTo(move);
    assertThat(message.isEncrypted()).isTrue();
  }

  @Test
  void a_link_lets_people_in_until_its_maker_revokes_it() {
    ChatClient admin = newUser(SigningKey.random());
    ChatClient early = newUser(SigningKey.random());
    ChatClient late = newUser(SigningKey.random());
    Hash group = await(admin.groups().create(ChatKind.GROUP, "Rowing")).chat();
    JoinLink link = await(admin.invite(group, 5, Duration.ofDays(1)));

    assertThat(await(early.join(link))).contains(new Recipient.Group(group));
    assertThatThrownBy(() -> await(early.revoke(group, link)))
        .hasCauseInstanceOf(RefusedException.class);
    await(admin.revoke(group, link));

    assertThatThrownBy(() -> await(late.join(link))).hasCauseInstanceOf(LinkRefusedException.class);
    assertThat(await(admin.group(group)).members())
        .containsOnlyKeys(admin.address(), early.address());
  }

  @Test
  void refusals_have_a_reason_code() {
    ChatClient ada = newUser(SigningKey.random());
    ChatClient ben = newUser(SigningKey.random());
    write(ada, ben, "hello");
    Hash id = newest(ben, to(ada)).id();
    await(ada.groups().create(ChatKind.GROUP, "Crew"));
    await(ada.groups().create(ChatKind.GROUP, "Crew"));

    assertRefused(ben.edit(to(ada), id, "bye", Markup.NONE), RefusedException.Reason.NOT_ALLOWED);
    assertRefused(
        ben.react(to(ada), Hash.of(new byte[Hash.LENGTH]), ""), RefusedException.Reason.NOT_FOUND);
    assertRefused(ada.findChat("no\nbody"), RefusedException.Reason.NOT_FOUND);
    assertRefused(ada.findChat("Crew"), RefusedException.Reason.AMBIGUOUS_NAME);
  }

  private static void assertRefused(Future<?> call, RefusedException.Reason reason) {
    assertThatThrownBy(() -> await(call))
        .cause()
        .hasMessageNotContaining("\n")
        .isInstanceOfSatisfying(
            RefusedException.class, refused -> assertThat(refused.reason()).isEqualTo(reason));
  }

  @Test
  void a_key_and_secret_from_a_vault_keep_their_history_in_a_file_and_after_its_loss() {
    SigningKey key = SigningKey.random();
    byte[] secret = SigningKey.random().privateKey();
    Path file = directory.resolve("shop.db");
    ChatClient friend = newUser(SigningKey.random());
    ChatClient first = client(key, ChatStorage.at(file, key, secret));
    await(first.publishKey());
    await(friend.send(to(first), "hello"));
    assertThat(newest(first, to(friend)).text()).isEqualTo("hello");
    await(first.close());

    for (Path storage : List.of(file, directory.resolve("replacement.db"))) {
      ChatClient again = client(key, ChatStorage.at(storage, key, secret));
      assertThat(newest(again, to(friend)).text()).isEqualTo("hello");
      await(again.close());
    }
    assertThatThrownBy(() -> ChatStorage.at(file, SigningKey.random(), secret))
        .isInstanceOf(StorageException.class);
    assertThatThrownBy(() -> ChatStorage.at(file, key, new byte[32]))
        .isInstanceOf(UnusableKeyException.class);
    assertThatThrownBy(() -> ChatStorage.at(file, key, new byte[31]))
        .isInstanceOf(MalformedException.class);
  }
}
