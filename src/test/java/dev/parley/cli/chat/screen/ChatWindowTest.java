package dev.parley.cli.chat.screen;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.chat.text.ContentText;
import dev.parley.client.ApiNode;
import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.client.files.FileClient;
import dev.parley.client.files.FileUpload;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole program on a terminal in memory. */
@Tag("slow")
class ChatWindowTest {

  @TempDir private Path data;

  private final SigningKey alice = SigningKey.random();
  private final SigningKey bob = SigningKey.random();
  private final Vertx vertx = Vertx.vertx();

  private ApiNode node;
  private ChatClient aliceClient;
  private EncryptedClient bobClient;
  private TestWindow window;

  @BeforeEach
  void open() throws IOException {
    node = ApiNode.start(data.resolve("node"));
    bobClient = client(bob).encrypted();
    aliceClient = client(alice);
    window = new TestWindow(aliceClient, data);
    sees("Connected.");
  }

  private ChatClient client(SigningKey user) {
    ChatStorage storage = ChatStorage.inMemory();
    OwnKeys.create(storage.keys(), new SecureRandom());
    ChatClient client = ChatClient.create(vertx, ClientOptions.of(node.url(), user), storage);
    await(client.encrypted().keys().status());
    return client;
  }

  @AfterEach
  void close() throws Exception {
    window.close();
    node.close();
    await(vertx.close());
  }

  private void type(String text) throws IOException {
    window.type(text);
  }

  private void sees(String text) {
    window.sees(text);
  }

  private void bobSends(String text) {
    Recipient to = new Recipient.Peer(alice.address());
    await(bobClient.send(to, Draft.text(text), WriteConcern.ACCEPTED));
  }

  @Test
  void two_people_talk_and_see_what_was_read() throws Exception {
    bobSends("are you there?");
    sees("Message requests");
    sees("1 unread");
    type("\u001ba");
    sees("are you there?");
    type("yes 👋\r");
    sees("Sent");
    Recipient to = new Recipient.Peer(alice.address());
    ReadPage page = await(bobClient.messages(to, MessageFilter.latest(10)));
    assertThat(page.messages()).extracting(read -> read.message().text()).contains("yes 👋");
    assertThat(page.page().peerRead()).isNotNull();
    await(bobClient.plain().markRead(to, page.messages().get(0).record().hlc()));
    sees("Read ");
  }

  @Test
  void a_chosen_message_is_answered_edited_and_deleted() throws Exception {
    bobSends("tea?");
    sees("Message requests");
    sees("1 unread");
    type("\u001ba");
    sees("tea?");

    type("at fife\u0010r\r");
    sees("Sent");
    type("draft\u0010g1");
    sees("[👍 1]");
    type("\u0010e\u0017five\r");
    sees("at five (edited)");
    type("\u0010d");
    sees("Delete this message for everybody?");
    type("\r");

    sees("You: [deleted]");
    sees("> draft");
  }

  @Test
  void a_muted_group_rings_only_for_a_mention() throws Exception {
    Map<Address, Role> members = Map.of(alice.address(), Role.MEMBER);
    Hash id = await(bobClient.plain().groups().create(ChatKind.GROUP, "Rowing", members)).chat();
    Recipient group = new Recipient.Group(id);
    type("/to " + id + "\r");
    sees("2 members");
    type("hello\r");
    sees("Sent");
    type("/mute\r");
    sees("muted");
    type("/to " + bob.address() + "\r");
    sees("Say hello");
    window.screen.reset();

    await(bobClient.send(group, Draft.text("anybody?"), WriteConcern.COMMITTED));
    sees("1 unread");
    assertThat(window.screen.toString(StandardCharsets.UTF_8)).doesNotContain("\u0007");

    Markup markup = new Markup(false, List.of(new Mention(0, 2, alice.address())));
    Draft mention = Content.Text.of("@A").withMarkup(markup).toDraft();
    await(bobClient.send(group, mention, WriteConcern.COMMITTED));
    sees(" @ 2 ");
    assertThat(window.screen.toString(StandardCharsets.UTF_8)).containsOnlyOnce("\u0007");
  }

  @Test
  void the_screen_follows_the_shared_settings() throws Exception {
    await(aliceClient.devices().setReadReceipts(false));
    await(aliceClient.devices().setNickname(bob.address(), "Bobby"));
    bobSends("ahoy");
    sees("Bobby");
    type("/to Bobby\r");
    sees("ahoy");
    type("/pin\r");
    sees("Pinned.");
    type("/archive\r");
    sees("Archived.");
    await(aliceClient.devices().nameThisDevice("Desk"));
    type("/devices\r");
    sees("this device");

    assertThat(
            await(bobClient.messages(new Recipient.Peer(alice.address()), MessageFilter.latest(1)))
                .page()
                .peerRead())
        .isNull();
  }

  @Test
  void message_history_is_kept() throws Exception {
    bobSends("the tide table is in the drawer");
    sees("Message requests");
    type("\u001b1");
    sees("the tide table");
    type("\u0006drawer");
    sees("Search: ");
    // Only a result names the chat before the author. Until there is one, Enter does nothing.
    String address = bob.address().toString();
    sees(address.substring(address.length() - 4) + "  0x");
    sees(": the tide table");
    type("\r");
    sees("Write to");
  }

  @Test
  void a_group_is_created_with_its_first_members() throws Exception {
    type("/group create Pair " + bobClient.plain().address() + "\r");
    await()
        .untilAsserted(
            () ->
                assertThat(await(bobClient.plain().conversations(10, null)).conversations())
                    .anyMatch(one -> "Pair".equals(one.title())));
  }

  @Test
  void files_are_sent_and_saved() throws Exception {
    byte[] table = "high water at nine".getBytes(StandardCharsets.UTF_8);
    Path own = Files.write(data.resolve("my table.txt"), table);
    Recipient to = new Recipient.Peer(alice.address());
    FileUpload upload = FileUpload.of("tide.txt", table);
    await(
        FileClient.of(bobClient, DeviceStore.inMemory())
            .send(to, List.of(upload), Content.Text.of("for you"), WriteConcern.ACCEPTED));
    sees("Message requests");
    type("\u001b1");
    sees("for you [tide.txt, 1 KB]  /save 1");
    type("/save 1\r");
    sees("Saved as " + data.resolve("tide.txt"));
    assertThat(data.resolve("tide.txt")).hasBinaryContent(table);

    type("/file " + own + " and mine\r");
    sees("and mine [my table.txt, 1 KB]  /save 2");
    sees("Sent");
    type("/file " + data + "/nothing.txt\r");
    sees("there is no file");
    type("\u0003/save 7\r");
    sees("there is no such file");
    type("\u0003/cancel\r");
    sees("No file is on its way.");
  }

  @Test
  void messages_of_a_blocked_user_are_hidden() throws Exception {
    bobSends("buy now");
    sees("Message requests");
    type("\u001b1/block\r");
    sees("Blocked.");
    bobSends("buy more");
    sees("Nobody here yet.");
    type("/unblock " + bob.address() + "\r");
    sees("Alt+A opens");
    type("\u001b1");
    sees("buy more");
  }

  @Test
  void a_group_shows_replies_and_changes_and_hides_a_blocked_member() throws Exception {
    await(bobClient.setName("Bob"));
    Hash group =
        await(
                bobClient
                    .plain()
                    .groups()
                    .create(ChatKind.GROUP, "Crew", Map.of(alice.address(), Role.MEMBER)))
            .chat();
    await(bobClient.send(new Recipient.Group(group), Draft.text("tea?"), WriteConcern.COMMITTED));
    sees("Crew");
    type("\u001b1");
    sees("Bob: tea?");
    sees("· Bob added you.");

    type("/reply yes\r");
    sees("» Bob: tea?");
    sees("Sent");

    type("/block Bob\r");
    sees("» an earlier message");
    type("/blocked\r");
    sees(bob.address() + "  Bob");
  }

  @Test
  void a_mistake_is_explained_and_can_be_corrected() throws Exception {
    type("hello?\r");
    sees("choose a conversation first");
    type("\u0003/fly\r");
    sees("there is no /fly");
  }

  private Hash bobWrites(Content content) {
    Recipient to = new Recipient.Peer(alice.address());
    return await(bobClient.send(to, content.toDraft(), WriteConcern.COMMITTED)).receipt().key();
  }

  @Test
  void a_missing_text_that_two_devices_name_has_one_line() throws Exception {
    Content.Previous lost =
        new Content.Previous(Hash.of(new byte[Hash.LENGTH]), System.currentTimeMillis() - 1_000);
    bobWrites(Content.Text.of("from the phone").withPrevious(lost));
    bobWrites(Content.Text.of("from the laptop").withPrevious(lost));
    sees("Message requests");
    sees("2 unread");
    type("\u001ba");
    sees(ContentText.MISSING);
    bobSends("that is all");

    await()
        .untilAsserted(
            () ->
                assertThat(window.sees("that is all"))
                    .containsOnlyOnce(ContentText.MISSING)
                    .containsSubsequence(ContentText.MISSING, "from the phone"));
  }

  @Test
  void a_quoted_message_is_fetched_and_search_does_not_find_what_was_deleted_since()
      throws Exception {
    window.close();
    Hash first = bobWrites(Content.Text.of("the first one"));
    Hash secret = bobWrites(Content.Text.of("the secret one"));
    await(aliceClient.messages(new Recipient.Peer(bob.address()), MessageFilter.latest(1)));
    bobWrites(new Content.Delete(List.of(secret)));
    for (int i = 0; i < 110; i++) {
      bobSends("filler");
    }
    bobWrites(new Content.Text("as I said", first, List.of()));
    window = new TestWindow(aliceClient, data);
    sees("Message requests");
    sees("Connected.");

    type("\u0006secret");
    await()
        .until(
            () ->
                await(aliceClient.search("secret", MessageFilter.latest(1))).messages().isEmpty());
    sees("Nothing found for \"secret\"");
    type("\u0003\u001ba");
    sees("as I said");
    type("\u0010g");

    await()
        .untilAsserted(
            () ->
                assertThat(window.sees("[deleted]"))
                    .containsPattern("\\d:\\d\\d \\S+: the first one"));
  }

  @Test
  void chats_that_were_never_opened_are_fetched_for_the_search() throws Exception {
    window.close();
    bobSends("the key is under the oar");
    await(
        aliceClient.send(
            new Recipient.Peer(bob.address()),
            Outgoing.of("thanks").withConcern(WriteConcern.COMMITTED)));
    window = new TestWindow(aliceClient, data);

    await()
        .untilAsserted(
            () ->
                assertThat(await(aliceClient.search("oar", MessageFilter.latest(5))).messages())
                    .hasSize(1));
  }

  @Test
  void undecrypted_texts_are_one_line_until_their_keys_come() throws Exception {
    Hash group =
        await(bobClient.plain().groups().create(ChatKind.GROUP, "Crew", Map.of(), true)).chat();
    Recipient crew = new Recipient.Group(group);
    JoinLink link =
        await(LinkClient.of(bobClient.plain()).forGroup(group, LinkOptions.GROUP)).link();
    await(bobClient.send(crew, Draft.text("before Alice"), WriteConcern.COMMITTED));
    await(bobClient.send(crew, Draft.text("and more"), WriteConcern.COMMITTED));
    type("/join " + link.url() + "\r");
    sees("Waiting for another member to come online (2");
    type("/members\r");
    sees("New members see earlier messages.");
    type("/to Crew\r");

    await(bobClient.messages(crew, MessageFilter.latest(5)));

    sees("before Alice");
  }

  @Test
  void a_text_to_somebody_without_a_key_waits_and_holds_up_no_other_chat() throws Exception {
    SigningKey late = SigningKey.random();
    type("/to " + late.address() + "\rare you there?\r");
    sees("has no key, so your message waits");
    type("/to " + bob.address() + "\rhello\r");
    sees("Sent");

    ChatClient arrived = client(late);
    type("again\r");

    await()
        .untilAsserted(
            () ->
                assertThat(
                        await(
                                arrived.messages(
                                    new Recipient.Peer(alice.address()), MessageFilter.latest(5)))
                            .page()
                            .messages())
                    .extracting(ChatMessage::text)
                    .containsExactly("are you there?"));
  }
}
