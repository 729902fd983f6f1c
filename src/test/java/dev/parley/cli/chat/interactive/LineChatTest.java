package dev.parley.cli.chat.interactive;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.LineConsole;
import dev.parley.cli.shell.Terminal;
import dev.parley.client.ApiNode;
import dev.parley.client.ClientOptions;
import dev.parley.client.GroupClient;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Names;
import dev.parley.client.content.Draft;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LineChatTest {

  @TempDir private Path data;

  private final SigningKey alice = SigningKey.random();
  private final SigningKey bob = SigningKey.random();
  private final StringWriter screen = new StringWriter();

  private ApiNode node;
  private BlockingClient aliceLink;
  private BlockingClient bobLink;
  private PrintWriter keyboard;
  private CompletableFuture<Integer> conversation;

  @BeforeEach
  void start() throws IOException {
    node = ApiNode.start(data);
    aliceLink =
        BlockingClient.open(ClientOptions.of(node.url(), alice), TestStorage.withKeys(store()));
    bobLink = BlockingClient.open(ClientOptions.of(node.url(), bob), TestStorage.withKeys(store()));
    aliceLink.await(aliceLink.encrypted().keys().check());
    bobLink.await(bobLink.encrypted().keys().check());
    chat(true);
  }

  private void chat(boolean marksRead) throws IOException {
    PipedWriter typed = new PipedWriter();
    keyboard = new PrintWriter(typed, true);
    Terminal terminal = new Terminal(new BufferedReader(new PipedReader(typed)), null, Map.of());
    LineConsole plain = new LineConsole.Plain(terminal, new PrintWriter(screen));
    LineChat conversing = new LineChat(plain, aliceLink.chat(), data, marksRead);
    conversation = CompletableFuture.supplyAsync(() -> exitCode(conversing));
    sees("You are " + alice.address());
  }

  private static DeviceStore store() {
    DeviceStore store = DeviceStore.inMemory();
    OwnKeys.create(store, new SecureRandom());
    return store;
  }

  private static int exitCode(LineChat conversing) {
    try {
      return conversing.run();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @AfterEach
  void stop() throws Exception {
    keyboard.println("/quit");
    assertThat(await(conversation)).isZero();
    aliceLink.close();
    bobLink.close();
    node.close();
  }

  private void sees(String text) {
    await().untilAsserted(() -> assertThat(screen.toString()).contains(text));
  }

  private void bobSends(String text) {
    Recipient to = new Recipient.Peer(alice.address());
    bobLink.await(bobLink.encrypted().send(to, Draft.text(text), WriteConcern.ACCEPTED));
  }

  @Test
  void incoming_messages_are_shown_and_typed_lines_are_sent() {
    bobSends("are you there?");
    sees("> are you there?");
    keyboard.println("/to " + bob.address());
    keyboard.println("yes \u001b[1m");
    keyboard.println("/to " + bob.address());
    sees("You> yes \\u{1b}[1m");
  }

  @Test
  void messages_that_arrive_in_the_open_chat_are_marked_as_read() {
    keyboard.println("/to " + bob.address());
    keyboard.println("well?");
    keyboard.println("/to " + bob.address());
    sees("You> well?");
    bobSends("well!");
    sees("> well!");
    await()
        .untilAsserted(
            () ->
                assertThat(
                        aliceLink
                            .await(aliceLink.client().conversations(1, null))
                            .conversations()
                            .get(0)
                            .unread())
                    .isZero());
  }

  @Test
  void keeping_messages_unread_sends_no_read_receipts() throws Exception {
    keyboard.println("/quit");
    assertThat(await(conversation)).isZero();
    chat(false);
    bobSends("are you there?");
    keyboard.println("/to " + bob.address());
    bobSends("well?");
    sees("> well?");
    keyboard.println("/quit");
    assertThat(await(conversation)).isZero();
    screen.getBuffer().setLength(0);
    chat(false);
    keyboard.println("/inbox");
    sees("2 unread");
    Recipient to = new Recipient.Peer(alice.address());
    assertThat(bobLink.await(bobLink.client().messages(to, MessageFilter.latest(1))).peerRead())
        .isNull();
  }

  @Test
  void a_group_is_created_and_members_are_added() {
    keyboard.println("/group create Tea time");
    keyboard.println("/group add " + bob.address());
    keyboard.println("/members");
    sees("        " + bob.address());
    keyboard.println("/inbox");
    sees("\"Tea time\"");
  }

  @Test
  void about_shows_the_description_and_the_pinned_messages() {
    keyboard.println("/group create Rowing");
    keyboard.println("/about");
    sees("This group has no description and no pinned message.");
    keyboard.println("/group pin");
    sees("!! there is no message to pin");

    keyboard.println("door: 1234");
    keyboard.println("/group pin");
    keyboard.println("at six");
    keyboard.println("/group pin");
    keyboard.println("/group description Tuesdays \u001b[2J");
    keyboard.println("/about");
    sees("-- About: Tuesdays \\u{1b}[2J");
    sees("[pinned] You> at six");
    sees("[pinned] You> door: 1234");

    keyboard.println("/group unpin");
    keyboard.println("/group description Fridays");
    keyboard.println("/about");
    await()
        .untilAsserted(
            () ->
                assertThat(screen.toString().lines())
                    .containsSequence("-- About: Fridays", "[pinned] You> door: 1234"));
  }

  @Test
  void replies_are_sent_and_shown_with_their_quote() {
    Recipient to = new Recipient.Peer(alice.address());
    keyboard.println("/to " + bob.address());
    keyboard.println("/reply to nothing");
    sees("!! there is no message to reply to");
    bobSends("tea?");
    sees("> tea?");

    keyboard.println("/reply yes \u001b[2J");
    keyboard.println("/to " + bob.address());
    sees("You> yes");
    ChatMessage yes =
        bobLink
            .await(bobLink.chat().messages(to, MessageFilter.latest(2)))
            .page()
            .messages()
            .get(0);
    assertThat(yes.quote().text()).isEqualTo("tea?");
    bobLink.await(bobLink.chat().reply(yes, "good"));

    sees("In reply to You: yes \\u{1b}[2J\n");
  }

  @Test
  void a_blocked_user_is_not_shown() {
    keyboard.println("/block " + bob.address());
    keyboard.println("/blocked");
    sees("\n" + bob.address() + "  ");

    bobSends("buy now");
    // Events keep their order, so this one comes after that of the message.
    Hash group = aliceLink.await(aliceLink.chat().groups().create(ChatKind.GROUP, "Tea")).chat();
    aliceLink.await(aliceLink.chat().groups().leave(group));
    sees("You are no longer in the group");
    keyboard.println("/inbox");
    keyboard.println("/to " + bob.address());
    sees("You have blocked this person");
    assertThat(screen.toString()).doesNotContain("buy now");

    keyboard.println("/unblock " + bob.address());
    keyboard.println("/to " + bob.address());
    sees("buy now");
  }

  @Test
  void a_blocked_admin_has_no_name_and_no_line_for_a_new_title() {
    bobLink.await(bobLink.encrypted().setName("Call me"));
    GroupClient groups = bobLink.chat().groups();
    Hash tea =
        bobLink
            .await(groups.create(ChatKind.GROUP, "Tea", Map.of(alice.address(), Role.MEMBER)))
            .chat();
    keyboard.println("/to " + tea);
    keyboard.println("hello");
    keyboard.println("/block " + bob.address());
    sees("Blocked.");

    bobLink.await(groups.setTitle(tea, "Coffee"));
    bobLink.await(groups.add(tea, alice.address(), Role.ADMIN));

    sees(" made you an admin.");
    assertThat(screen.toString())
        .contains("[Coffee] " + Names.shortened(bob.address().toString()) + " made you an admin.")
        .doesNotContain("named the group");
  }

  @Test
  void changes_to_a_group_are_shown() {
    bobLink.await(
        bobLink
            .chat()
            .groups()
            .create(ChatKind.GROUP, "Tea", Map.of(alice.address(), Role.MEMBER)));

    sees("-- Message request: [Tea] " + Names.shortened(bob.address().toString()) + " added you.");
  }

  @Test
  void mistakes_are_explained_and_the_conversation_continues() {
    keyboard.println("hello?");
    sees("!! choose a conversation first");
    keyboard.println("/fly");
    sees("!! there is no /fly");
    keyboard.println("/group fly");
    sees("!! there is no /group fly");
    keyboard.println("/to");
    sees("!! write it like this: /to WHO");
    keyboard.println("/delete this");
    sees("!! write nothing after /delete");
    keyboard.println("/help");
    sees("/quit");
  }

  @Test
  void plain_text_needs_confirmation() {
    keyboard.println("/to " + SigningKey.random().address());
    keyboard.println("hello?");
    sees("has no key, so your message waits");
    keyboard.println("/cancel");
    keyboard.println("/unencrypted hello?");
    sees("You> hello? (not encrypted)");
  }

  private List<String> textsOfBob() {
    Recipient with = new Recipient.Peer(alice.address());
    return bobLink
        .await(bobLink.chat().messages(with, MessageFilter.latest(9)))
        .page()
        .messages()
        .stream()
        .map(ChatMessage::text)
        .toList();
  }

  @Test
  void a_line_that_is_typed_without_a_connection_is_sent_when_it_is_back() {
    keyboard.println("/to " + bob.address());
    sees("Writing to");
    node.close();
    sees("Offline. You can read and write; it is sent when 127.0.0.1:");
    keyboard.println("are you there?");
    keyboard.println("/help");
    sees("/quit");

    node = node.startAgain();

    await().untilAsserted(() -> assertThat(textsOfBob()).containsExactly("are you there?"));
  }

  @Test
  void a_script_ends_after_its_last_line_is_sent() {
    keyboard.println("/to " + bob.address() + "\none\n/edit two\nthree");
    keyboard.close();

    assertThat(await(conversation)).isZero();
    await().untilAsserted(() -> assertThat(textsOfBob()).containsExactly("three", "two"));
  }

  @Test
  void after_a_mistyped_name_the_next_line_goes_to_nobody() {
    keyboard.println("/to " + bob.address() + "\n/to Clbu\nfor the club");

    sees("!! no person and no group is called Clbu");
    sees("!! choose a conversation first");
  }

  @Test
  void a_script_fails_if_a_message_is_still_waiting_at_its_end() throws IOException {
    keyboard.println("/to " + SigningKey.random().address() + "\nhello?\n/quit");

    assertThat(await(conversation)).isOne();
    sees("!! 1 message was not sent. The next `parley chat` tries again.");
    conversation = CompletableFuture.completedFuture(0);
  }

  @Test
  void people_are_named_and_their_messages_are_forwarded() {
    bobLink.await(bobLink.encrypted().setName("Bob"));
    bobSends("tea?");
    sees(" Bob> tea?");

    keyboard.println("/to bob\n/react :+1:\n/forward Note to self\n/to Note to self");

    sees("-- You reacted with 👍");
    sees("You> tea? (forwarded)");
  }

  @Test
  void a_file_is_sent_and_saved() throws IOException {
    Path tide =
        Files.writeString(Files.createDirectory(data.resolve("own")).resolve("tide.txt"), "high");
    keyboard.println("/to " + bob.address() + "\n/file " + tide);
    sees("You> [tide.txt, 1 KB]  /save 1");

    keyboard.println("/save 1");

    sees("Saved as");
    assertThat(data.resolve("tide.txt")).hasContent("high");
  }
}
