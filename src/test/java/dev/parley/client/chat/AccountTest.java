package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.SecretFile;
import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.TestWallet;
import dev.parley.crypto.UnusableKeyException;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A key file is the whole account.
@Tag("slow")
class AccountTest {

  private static final URI CLUB = URI.create("https://club.example");

  @TempDir private static Path data;

  private static ClientTestNode node;

  @TempDir private Path home;

  private final Vertx vertx = Vertx.vertx();

  private Path file;

  @BeforeAll
  static void start() {
    node = ClientTestNode.start(data);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void createKeyFile() {
    file = home.resolve("bot.json");
    TestWallet.create(file, "secret");
  }

  @AfterEach
  void closeClients() {
    await(vertx.close());
  }

  private static Account open(Path file) throws IOException {
    return Account.open(file, "secret"::toCharArray);
  }

  private ChatClientImpl connect(Path file) throws IOException {
    Account account = open(file);
    return ChatClientImpl.create(
        vertx, ClientOptions.of(node.url(), account.key()), account.storage());
  }

  private Path copy() throws IOException {
    return Files.copy(file, home.resolve("copy.json"), StandardCopyOption.REPLACE_EXISTING);
  }

  private KeyStatus status(Path file) throws IOException {
    return await(connect(file).encrypted().keys().check());
  }

  @Test
  void a_copy_of_only_the_key_file_reads_and_sends() throws IOException {
    ChatClientImpl original = connect(file);
    await(original.encrypted().keys().publish());
    ChatClientImpl friend =
        ChatClientImpl.create(
            vertx, ClientOptions.of(node.url(), SigningKey.random()), ChatStorageImpl.inMemory());
    await(friend.encrypted().keys().publish());
    Outgoing hello = Outgoing.of("hello").withConcern(WriteConcern.COMMITTED);
    await(friend.send(new Recipient.Peer(original.address()), hello));

    ChatClientImpl deployed = connect(copy());

    Recipient toFriend = new Recipient.Peer(friend.address());
    assertThat(await(deployed.messages(toFriend, MessageFilter.latest(1))).page().messages())
        .extracting(ChatMessage::text)
        .containsExactly("hello");
    assertThat(await(deployed.send(toFriend, "hi")).isEncrypted()).isTrue();
  }

  @Test
  void a_damaged_database_is_named_and_costs_no_key_and_no_message_of_the_node()
      throws IOException {
    ChatClientImpl before = connect(file);
    Recipient notes = new Recipient.Peer(before.address());
    await(before.publishKey());
    await(before.send(notes, Outgoing.of("note").withConcern(WriteConcern.COMMITTED)));
    await(before.close());
    Path database = Files.writeString(home.resolve("bot.json.db"), "garbage ".repeat(1_000));

    assertThatThrownBy(() -> await(connect(file).send(notes, "lost")))
        .hasMessageContaining(database + " is damaged. Move it away");
    Files.delete(database);

    assertThat(await(connect(file).messages(notes, MessageFilter.latest(9))).page().messages())
        .extracting(ChatMessage::text)
        .containsExactly("note");
  }

  @Test
  void a_newer_copy_brings_replaced_keys_to_a_device_that_has_the_old_ones() throws IOException {
    OwnKeys keys = connect(file).encrypted().keys();
    await(keys.publish());
    assertThat(status(copy())).isInstanceOf(KeyStatus.Ready.class);

    await(keys.reset(_ -> {}));

    assertThat(status(copy())).isInstanceOf(KeyStatus.Ready.class);
  }

  @Test
  void an_older_database_does_not_undo_a_reset() throws IOException {
    OwnKeys keys = connect(file).encrypted().keys();
    await(keys.publish());
    byte[] older = Files.readAllBytes(home.resolve("bot.json.db"));
    await(keys.reset(_ -> {}));
    Files.write(home.resolve("bot.json.db"), older);

    open(file).storage();

    assertThat(status(copy())).isInstanceOf(KeyStatus.Ready.class);
    assertThat(status(file)).isInstanceOf(KeyStatus.Ready.class);
  }

  @Test
  void an_older_copy_does_not_undo_a_reset() throws IOException {
    OwnKeys keys = connect(file).encrypted().keys();
    await(keys.publish());
    byte[] older = Files.readAllBytes(file);
    await(keys.reset(_ -> {}));

    Files.write(file, older);

    assertThat(status(file)).isInstanceOf(KeyStatus.Ready.class);
    assertThat(status(copy())).isInstanceOf(KeyStatus.Ready.class);
  }

  @Test
  void a_secret_that_only_the_storage_has_is_written_into_the_file() throws IOException {
    OwnKeys.create(TestStorage.beside(file, open(file).key()).keys(), new SecureRandom());

    assertThat(status(file)).isInstanceOf(KeyStatus.Ready.class);

    assertThat(status(copy())).isInstanceOf(KeyStatus.Ready.class);
  }

  @Test
  void incoming_fails_if_the_keys_are_on_another_device() throws IOException {
    Path withoutSecret = copy();
    await(connect(file).encrypted().keys().publish());
    Promise<Throwable> failure = Promise.promise();

    connect(withoutSecret).incoming().exceptionHandler(failure::complete).handler(_ -> {});

    assertThat(await(failure.future()))
        .isInstanceOf(MissingKeysException.class)
        .hasMessageContaining("key file");
  }

  @Test
  void the_node_is_remembered_in_the_file_that_a_link_leads_to() throws IOException {
    Path link = Files.createSymbolicLink(home.resolve("link.json"), file);
    assertThat(open(link).node()).isEmpty();

    open(link).rememberNode(CLUB);

    assertThat(open(copy()).node()).contains(CLUB);
    assertThat(link).isSymbolicLink();
    assertThat(SecretFile.isOpenToOthers(file)).isFalse();
  }

  @Test
  void a_file_that_has_got_another_key_is_not_written() throws IOException {
    Account old = open(file);
    Files.delete(file);
    TestWallet.create(file, "secret");
    byte[] replaced = Files.readAllBytes(file);

    assertThatThrownBy(() -> old.rememberNode(CLUB)).hasMessageContaining("another key");
    OwnKeys.create(ChatStorageImpl.of(old.storage()).keys(), new SecureRandom());

    assertThat(file).hasBinaryContent(replaced);
  }

  @Test
  void bad_input_is_refused() throws IOException {
    assertThatThrownBy(() -> Account.open(file, "guess"::toCharArray))
        .hasMessage("wrong passphrase");
    assertThatThrownBy(() -> open(file).rememberNode(URI.create("ftp://club.example")))
        .isInstanceOf(IllegalArgumentException.class);
    Files.writeString(file, new JsonObject(Files.readString(file)).put("parley_node", 7).encode());
    assertThatThrownBy(() -> open(file).node()).hasMessageContaining("parley_node");
    Files.writeString(file, "{\"version\":");
    assertThatThrownBy(() -> open(file)).isInstanceOf(UnusableKeyException.class);
  }
}
