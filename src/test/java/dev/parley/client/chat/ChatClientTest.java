package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.LiveEvent;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatUsers.Events;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Markup;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.files.FileUpload;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.streams.ReadStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChatClientTest {

  @TempDir private static Path directory;
  private static ChatUsers chatters;
  private final User alice = chatters.user();
  private final User bob = chatters.user();
  private final User carol = chatters.user();

  @BeforeAll
  static void start() {
    chatters = new ChatUsers(directory);
  }

  @AfterAll
  static void stop() {
    chatters.close();
  }

  @Test
  void a_reply_quotes_the_message_that_it_answers() {
    Hash question = alice.says(bob.dialog, "tea?");
    bob.replies(alice.dialog, question, "yes");

    List<ChatMessage> read = alice.reads(bob.dialog);

    assertThat(read.get(0).quote())
        .isEqualTo(new QuoteImpl(question, alice.address, "tea?", List.of(), null));
    assertThat(ChatMessages.protection(read.get(0))).isInstanceOf(Protection.Encrypted.class);
    assertThat(read.get(1).quote()).isNull();
  }

  @Test
  void a_quote_from_before_the_page_is_found_in_the_history() {
    Hash question = alice.says(bob.dialog, "x".repeat(500));
    alice.reads(bob.dialog);
    bob.replies(alice.dialog, question, "yes");

    ChatPage page =
        await(alice.start(alice.storage).messages(bob.dialog, MessageFilter.latest(1))).page();

    assertThat(page.messages().getFirst().quote().text()).hasSize(140).endsWith("x…");
  }

  @Test
  void a_live_reply_quotes_a_message_from_before_the_start() throws InterruptedException {
    Hash question = alice.says(bob.dialog, "tea?");
    Events events = new Events(alice.withoutHistory());

    bob.replies(alice.dialog, question, "yes");

    assertThat(events.nextMessage().quote().text()).isEqualTo("tea?");
  }

  @Test
  void a_file_can_be_a_reply_and_be_downloaded() {
    Hash question = alice.says(bob.dialog, "the table?");
    FileUpload file = FileUpload.of("tide.txt", new byte[] {1, 2, 3});
    await(
        bob.chat.send(
            alice.dialog,
            Outgoing.of("")
                .withFile(file)
                .withReplyTo(question)
                .withConcern(WriteConcern.COMMITTED)));

    List<ChatMessage> read = alice.reads(bob.dialog);

    assertThat(read.get(0).quote().text()).isEqualTo("the table?");
    assertThat(await(alice.chat.files().read(read.get(0).downloads().getFirst())))
        .containsExactly(1, 2, 3);
    assertThat(read.get(1).downloads()).isEmpty();
  }

  @Test
  void an_empty_text_is_not_sent() {
    assertThatThrownBy(() -> await(alice.chat.send(bob.dialog, "")))
        .hasCauseInstanceOf(MalformedException.class);
  }

  @Test
  void a_bot_gets_only_the_texts_of_other_people_and_replies() {
    List<ChatMessage> seen = new CopyOnWriteArrayList<>();
    bob.chat
        .incoming()
        .handler(message -> {
          seen.add(message);
          bob.chat.reply(message, "You said: " + message.text());
        });

    // The stream tells nothing of its connection, so Alice writes until it is there.
    await().until(() -> alice.says(bob.dialog, "hi") != null && !seen.isEmpty());
    await(
        alice
            .chat
            .encrypted()
            .send(bob.dialog, Draft.of("not a text", 100, Bytes.EMPTY), WriteConcern.COMMITTED));
    await(carol.chat.markAsBot());
    carol.says(bob.dialog, "beep");
    Hash last = alice.says(bob.dialog, "bye");

    await()
        .untilAsserted(() ->
            assertThat(alice.reads(bob.dialog))
                .anyMatch(
                    read -> read.text().equals("You said: bye") && read.quote().id().equals(last)));
    assertThat(seen).extracting(ChatMessage::text).containsOnly("hi", "bye");
  }

  @Test
  void a_device_without_messages_hears_what_it_has_missed_although_its_cursor_is_unknown()
      throws InterruptedException {
    String cursor = new Events(bob.chat).ready.cursor();
    await(bob.chat.close());
    alice.says(bob.dialog, "anybody there?");
    String unknown = cursor.replaceFirst("-\\p{XDigit}{8}", "-00000000");

    Events events = new Events(bob.start(bob.storage), unknown);

    assertThat(((ChatEvent.Other) events.ready).event()).isInstanceOf(LiveEvent.Resync.class);
    assertThat(events.nextMessage().text()).isEqualTo("anybody there?");
  }

  @Test
  void a_paused_stream_delivers_in_order_what_is_fetched() throws InterruptedException {
    String cursor = new Events(bob.chat).ready.cursor();
    List.of("one", "two", "three").forEach(text -> alice.says(bob.dialog, text));
    List<String> texts = new CopyOnWriteArrayList<>();
    ReadStream<ChatEvent> events = bob.chat.events(cursor).pause();

    events
        .handler(event -> {
          if (event instanceof ChatEvent.Received received) {
            texts.add(received.message().text());
          }
          events.fetch(1);
        })
        .fetch(1);

    await().untilAsserted(() -> assertThat(texts).containsExactly("one", "two", "three"));
  }

  @Test
  void blocking_hides_a_dialog_until_the_user_is_unblocked() {
    bob.says(alice.dialog, "buy now");
    alice.reads(bob.dialog);

    await(alice.chat.block(bob.address));

    assertThat(await(alice.chat.blocked())).containsExactly(bob.address);
    assertThat(alice.inbox()).isEmpty();
    ChatPage page = await(alice.chat.messages(bob.dialog, MessageFilter.latest(9))).page();
    assertThat(page.all()).isEmpty();
    assertThat(page.readPosition()).isZero();
    assertThat(await(alice.chat.search("buy", MessageFilter.latest(9))).all()).isEmpty();

    await(alice.chat.unblock(bob.address));

    assertThat(alice.inbox()).hasSize(1);
    assertThat(await(alice.chat.search("buy", MessageFilter.latest(9))).all()).hasSize(1);
  }

  @Test
  void blocking_hides_messages_quotes_and_previews_in_a_group() {
    Recipient crew = carol.createsGroup(alice, bob);
    carol.replies(crew, bob.says(crew, "buy now"), "no");
    bob.says(crew, "buy more");

    await(alice.chat.block(bob.address));

    ChatPage page = await(alice.chat.messages(crew, MessageFilter.latest(9))).page();
    assertThat(page.all())
        .singleElement()
        .matches(read -> read.text().equals("no") && !read.quote().isKnown());
    assertThat(page.readPosition()).isGreaterThan(page.all().getFirst().hlc());
    assertThat(alice.inbox()).singleElement().matches(line -> line.last().text().equals("no"));
  }

  @Test
  void the_delete_of_a_blocked_admin_is_an_event_but_his_texts_and_edits_are_not()
      throws InterruptedException {
    Recipient crew = bob.createsGroup(alice, carol);
    Hash text = carol.says(crew, "the code is 4711");
    alice.says(crew, "I stay");
    alice.reads(crew);
    await(alice.chat.block(bob.address));
    Events events = new Events(alice.chat);

    await(bob.chat.edit(crew, bob.says(crew, "buy now"), "buy more", Markup.NONE));
    await(bob.chat.delete(crew, List.of(text)));
    carol.says(crew, "the end");

    List<Content> received = new ArrayList<>();
    while (received.stream().noneMatch(Content.Text.class::isInstance)) {
      ChatEvent event = events.next();
      if (event instanceof ChatEvent.Received it) {
        received.add(it.message().content());
      } else if (event instanceof ChatEvent.Changed it) {
        received.add(it.change().content());
      }
    }
    assertThat(received).map(Content::type).containsExactly(Content.Type.DELETE, Content.Type.TEXT);
  }

  @Test
  void a_second_add_of_a_member_is_no_demotion() {
    Hash crew = alice.createsGroup(bob).chat(alice.address);

    for (Role role : List.of(Role.MEMBER, Role.ADMIN, Role.MEMBER, Role.MEMBER)) {
      await(alice.chat.groups().add(crew, bob.address, role));
    }

    assertThat(GroupUpdates.seenBy(alice.chat, crew))
        .map(GroupUpdate::action)
        .map(Enum::name)
        .containsExactly("CREATED", "ADDED", "MADE_ADMIN", "MADE_MEMBER");
  }

  @Test
  void a_group_from_a_blocked_user_is_hidden_until_it_is_accepted() throws InterruptedException {
    await(alice.chat.block(bob.address));
    Events events = new Events(alice.chat);
    Recipient crew = bob.createsGroup(alice, carol);
    carol.says(crew, "hidden");
    bob.says(alice.dialog, "hidden too");
    carol.says(alice.dialog, "shown");

    assertThat(events.next())
        .isInstanceOfSatisfying(
            ChatEvent.Received.class, it -> assertThat(it.message().text()).isEqualTo("shown"));
    assertThat(alice.inbox()).extracting(Conversation::recipient).containsExactly(carol.dialog);

    alice.says(crew, "I stay");
    carol.says(crew, "good");

    assertThat(events.nextMessage().text()).isEqualTo("I stay");
    assertThat(events.nextMessage().text()).isEqualTo("good");
    assertThat(alice.inbox()).hasSize(2);
  }

  @Test
  void an_accepted_group_stays_when_its_creator_is_blocked() throws InterruptedException {
    Recipient crew = bob.createsGroup(alice, carol);
    alice.says(crew, "hello");
    Events events = new Events(alice.chat);

    await(alice.chat.block(bob.address));
    bob.says(crew, "hidden");
    carol.says(crew, "shown");

    assertThat(events.nextMessage().text()).isEqualTo("shown");
  }

  @Test
  void the_changes_of_a_group_are_described() {
    Hash crew = alice.createsGroup(bob).chat(alice.address);
    await(alice.chat.groups().add(crew, carol.address, Role.MEMBER));
    await(alice.chat.groups().add(crew, carol.address, Role.ADMIN));
    await(carol.chat.groups().setTitle(crew, "Tea"));
    await(bob.chat.groups().leave(crew));
    await(alice.chat.groups().remove(crew, carol.address));
    Map<Address, String> names =
        Map.of(alice.address, "Alice", bob.address, "Bob", carol.address, "Carol");

    GroupDetails group = await(alice.chat.group(crew));

    assertThat(group.members()).containsOnlyKeys(alice.address);
    assertThat(GroupUpdates.seenBy(alice.chat, crew))
        .extracting(update -> update.describe(names::get))
        .containsExactly(
            "Alice created the group.",
            "Alice added Bob.",
            "Alice added Carol.",
            "Alice made Carol an admin.",
            "Carol named the group \"Tea\".",
            "Bob left the group.",
            "Alice removed Carol.");
  }
}
