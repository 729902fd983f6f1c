package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Markup;
import dev.parley.client.files.FileUpload;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is deleted or has disappeared is in no file of the device.
@Tag("slow")
class ErasingTest {

  @TempDir private static Path directory;
  private static ChatUsers chatters;

  private final User alice = chatters.user();
  private final User bob = chatters.user();

  @BeforeAll
  static void startNode() {
    chatters = new ChatUsers(directory);
  }

  @AfterAll
  static void stopNode() {
    chatters.close();
  }

  private Hash sendsSecretFile(User author, Recipient to) {
    FileUpload file = FileUpload.of("secret-name.txt", new byte[] {1});
    return await(
            author.chat.send(
                to, Outgoing.of("secret words").withFile(file).withConcern(WriteConcern.COMMITTED)))
        .receipt()
        .key();
  }

  @Test
  void a_deleted_message_is_erased_with_its_edits_reactions_quotes_and_preview() {
    Recipient crew = alice.createsGroup(bob);
    Hash id = sendsSecretFile(alice, crew);
    await(alice.chat.edit(crew, id, "secret edit", Markup.NONE));
    await(bob.chat.react(crew, id, "🦄"));
    bob.inbox();
    bob.reads(crew);
    bob.replies(crew, id, "oh");
    assertThat(bob.files()).contains("secret words", "secret edit", "secret-name", "🦄");

    await(alice.chat.delete(crew, List.of(id)));
    assertThat(alice.files()).doesNotContain("secret", "🦄");
    alice.sends(crew, Content.Edit.of(id, "secret after all", Markup.NONE));
    alice.says(crew, "afterwards");

    // Another start reads the late edit from the node again.
    for (ChatClientImpl client : List.of(bob.chat, bob.start(bob.storage))) {
      List<ChatMessage> read = await(client.messages(crew, MessageFilter.latest(9))).page().all();
      assertThat(read).extracting(ChatMessage::text).startsWith("afterwards", "oh");
      assertThat(read.get(1).quote().isKnown()).isFalse();
      assertThat(bob.files()).contains("afterwards").doesNotContain("secret", "🦄");
    }
    assertThat(bob.finds("secret")).isEmpty();
  }

  @Test
  void a_delete_before_the_newest_page_is_applied_when_the_chat_is_opened() {
    Hash id = alice.says(bob.dialog, "secret words");
    bob.reads(alice.dialog);
    await(alice.chat.delete(bob.dialog, List.of(id)));
    alice.says(bob.dialog, "one");
    alice.says(bob.dialog, "two");

    await(bob.start(bob.storage).messages(alice.dialog, MessageFilter.latest(1)));

    assertThat(bob.files()).doesNotContain("secret");
  }

  @Test
  void a_message_that_arrives_after_its_delete_is_never_stored() {
    Hash id = alice.says(bob.dialog, "secret words");
    await(alice.chat.edit(bob.dialog, id, "secret edit", Markup.NONE));
    alice.sends(bob.dialog, new Content.Delete(List.of(id)));
    List<Message> all =
        await(bob.chat.encrypted().plain().recordPage(alice.dialog, MessageFilter.latest(9)))
            .records();

    bob.chat.reader().sync.arrived(alice.dialog, all.get(1));
    for (int index : new int[] {0, 1, 2, 1, 2}) {
      bob.chat.reader().sync.arrived(alice.dialog, all.get(index));
      assertThat(bob.files()).doesNotContain("secret");
    }
  }

  @Test
  void a_disappearing_message_is_erased_though_its_chat_is_not_opened() {
    await(alice.chat.setTimer(bob.dialog, Duration.ofMinutes(5)));
    Hash id = sendsSecretFile(alice, bob.dialog);
    bob.inbox();
    await(alice.chat.edit(bob.dialog, id, "secret edit", Markup.NONE));
    await(bob.chat.setTimer(alice.dialog, Duration.ZERO));
    bob.replies(alice.dialog, id, "oh");
    assertThat(bob.reads(alice.dialog).getFirst().quote().text()).isEqualTo("secret edit");

    chatters.clock.advance(Duration.ofMinutes(6));

    assertThat(bob.finds("secret")).isEmpty();
    assertThat(bob.files()).contains("oh").doesNotContain("secret");
    List<ChatMessage> read = bob.reads(alice.dialog);
    assertThat(read).extracting(ChatMessage::id).doesNotContain(id);
    assertThat(read.getFirst().quote().isKnown()).isFalse();
    assertThat(bob.files()).doesNotContain("secret");
  }

  @Test
  void a_message_that_has_disappeared_gives_no_preview() {
    alice.says(bob.dialog, "stays");
    alice.sends(bob.dialog, Content.Text.of("secret words").withTimer(Duration.ofMinutes(5)));
    assertThat(bob.inbox().getFirst().last().text()).isEqualTo("secret words");

    chatters.clock.advance(Duration.ofMinutes(6));

    assertThat(bob.inbox().getFirst().last().text()).isEqualTo("stays");
    assertThat(bob.files()).doesNotContain("secret");
  }

  @Test
  void a_delete_of_an_admin_hides_and_erases_after_seven_days_unless_it_is_undone() {
    User hostile = chatters.user();
    Recipient crew = alice.createsGroup(bob);
    Hash group = crew.chat(alice.address);
    await(alice.chat.groups().add(group, hostile.address, Role.ADMIN));
    Hash spam = bob.says(crew, "secret spam");
    Hash good = bob.says(crew, "good words");
    await(alice.chat.delete(crew, List.of(spam)));
    await(hostile.chat.delete(crew, List.of(good)));

    assertThat(bob.reads(crew))
        .extracting(ChatMessage::deletedBy)
        .containsExactly(hostile.address, alice.address);
    assertThat(bob.finds("s")).isEmpty();
    assertThat(bob.files()).contains("secret spam", "good words");

    await(alice.chat.groups().remove(group, hostile.address));
    Draft restore = new Content.Restore(List.of(good)).toDraft();
    await(alice.chat.encrypted().send(crew, restore, WriteConcern.COMMITTED));
    chatters.clock.advance(Duration.ofDays(7).plusMinutes(1));
    bob.inbox();

    assertThat(bob.files()).contains("good words").doesNotContain("secret");
    assertThat(bob.reads(crew))
        .extracting(ChatMessage::text, ChatMessage::deletedBy)
        .containsExactly(tuple("good words", null), tuple("", alice.address));
  }

  @Test
  void a_former_member_keeps_what_an_admin_has_deleted_since_she_would_miss_a_restore() {
    Recipient crew = alice.createsGroup(bob);
    await(alice.chat.delete(crew, List.of(bob.says(crew, "good words"))));
    bob.reads(crew);
    await(bob.chat.groups().leave(crew.chat(bob.address)));

    chatters.clock.advance(Duration.ofDays(7).plusMinutes(1));
    bob.inbox();

    assertThat(bob.files()).contains("good words");
    assertThat(bob.storage.history().groupsToCheck(chatters.clock.millis())).isEmpty();
  }

  @Test
  void what_has_disappeared_is_erased_when_a_client_opens_the_history() {
    alice.sends(bob.dialog, Content.Text.of("secret").withTimer(Duration.ofMinutes(1)));
    bob.reads(alice.dialog);
    assertThat(bob.files()).contains("secret");
    chatters.clock.advance(Duration.ofMinutes(2));

    ClientOptions options =
        ClientOptions.of(chatters.node.url(), bob.key).withClock(chatters.clock);
    await(ChatClientImpl.of(ParleyClientImpl.blocking(options), bob.storage).close());

    assertThat(bob.files()).doesNotContain("secret");
  }
}
