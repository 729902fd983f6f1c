package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Markup;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nothing is hidden or lost, although the node's clock was ahead and is put back.
@Tag("slow")
class WrongClockTest {

  private ChatUsers chatters;
  private User ada;
  private User ben;
  private Recipient group;
  private Hash chat;

  @BeforeEach
  void start(@TempDir Path directory) {
    chatters = new ChatUsers(directory);
    ada = chatters.user();
    ben = chatters.user();
    group = ada.createsGroup(ben);
    chat = group.chat(ada.address);
  }

  @AfterEach
  void stop() {
    chatters.close();
  }

  private void benWritesAhead(Duration error) {
    chatters.clock.advance(error);
    ben.says(group, "last words");
    ada.reads(group);
    chatters.clock.advance(error.negated());
  }

  @Test
  void a_removal_waits_until_the_node_has_passed_the_last_text_of_the_member() {
    // Within ten seconds, the node's HLC orders the removal after the text by itself.
    benWritesAhead(Duration.ofSeconds(12));

    await(ada.chat.groups().remove(chat, ben.address));

    assertThat(ada.reads(group)).map(ChatMessage::text).containsExactly("last words");
  }

  @Test
  void a_removal_or_a_leave_long_before_the_last_text_of_the_member_is_refused() {
    benWritesAhead(Duration.ofMinutes(5));

    assertThat(failure(ada.chat.groups().remove(chat, ben.address)))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("clock");
    assertThat(failure(ben.chat.groups().leave(chat))).isInstanceOf(RefusedException.class);

    chatters.clock.advance(Duration.ofMinutes(5));
    await(ada.chat.groups().remove(chat, ben.address));
    assertThat(ada.reads(group)).map(ChatMessage::text).containsExactly("last words");
  }

  @Test
  void a_member_whose_only_identity_is_from_the_wrong_clock_gets_the_key() {
    chatters.clock.advance(Duration.ofMinutes(5));
    User cem = chatters.user();
    chatters.clock.advance(Duration.ofMinutes(-5));
    Recipient board = ada.createsGroup(cem);

    ada.says(board, "welcome");

    assertThat(cem.reads(board)).map(ChatMessage::text).containsExactly("welcome");
  }

  @Test
  void an_identity_from_the_wrong_clock_does_not_block_its_successor() {
    chatters.clock.advance(Duration.ofMinutes(5));
    User cem = chatters.user();
    await(cem.chat.encrypted().setName("Cen"));
    chatters.clock.advance(Duration.ofMinutes(-5));
    assertThat(await(ada.chat.names(List.of(cem.address)))).containsValue("Cen");

    await(cem.chat.encrypted().setName("Cem"));
    chatters.clock.advance(Duration.ofDays(8));

    assertThat(await(ada.chat.names(List.of(cem.address)))).containsValue("Cem");
  }

  @Test
  void an_edit_that_would_lose_against_one_from_the_wrong_clock_is_refused() {
    Hash id = await(ben.chat.send(group, Outgoing.of("at ten"))).receipt().key();
    chatters.clock.advance(Duration.ofHours(1));
    await(ben.chat.edit(group, id, "at eleven", Markup.NONE));
    chatters.clock.advance(Duration.ofHours(-1));

    assertThat(failure(ben.chat.edit(group, id, "at noon", Markup.NONE)))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("clock");
    await(ben.chat.react(group, id, "👍"));

    chatters.clock.advance(Duration.ofHours(1));
    await(ben.chat.edit(group, id, "at noon", Markup.NONE));
    assertThat(ada.reads(group)).map(ChatMessage::text).containsExactly("at noon");
  }

  @Test
  void a_text_is_unread_for_a_member_whose_add_is_dated_after_it() {
    User cem = chatters.user();
    chatters.clock.advance(Duration.ofHours(1));
    await(ada.chat.groups().add(chat, cem.address, Role.MEMBER));
    chatters.clock.advance(Duration.ofHours(-1));
    cem.inbox();

    ben.says(group, "welcome");

    assertThat(cem.inbox()).map(Conversation::unread).containsExactly(1);
    chatters.clock.advance(Duration.ofHours(2));
    assertThat(cem.inbox()).map(Conversation::unread).containsExactly(1);
  }

  @Test
  void a_text_is_unread_on_a_listening_device_that_had_followed_the_wrong_clock() throws Exception {
    User cem = chatters.user();
    ClientOptions correctClock = ClientOptions.of(chatters.node.url(), cem.key);
    chatters.clock.advance(Duration.ofHours(1));
    ChatUsers.Events events =
        new ChatUsers.Events(ChatClientImpl.create(chatters.vertx, correctClock, cem.storage));
    await(ada.chat.groups().add(chat, cem.address, Role.MEMBER));
    await().until(() -> events.next(ChatEvent.Other.class).event() instanceof GroupChangeImpl);
    chatters.clock.advance(Duration.ofHours(-1));

    ben.says(group, "welcome");

    assertThat(cem.inbox()).map(Conversation::unread).containsExactly(1);
  }
}
