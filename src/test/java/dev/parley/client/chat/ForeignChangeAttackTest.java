package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Markup;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Mallory's client skips its checks, and sends changes of other people's messages to a node.
class ForeignChangeAttackTest {

  @TempDir private static Path directory;
  private static ChatUsers chatters;
  private final User alice = chatters.user();
  private final User mallory = chatters.user();

  @BeforeAll
  static void start() {
    chatters = new ChatUsers(directory);
  }

  @AfterAll
  static void stop() {
    chatters.close();
  }

  @Test
  void changes_of_anothers_text_and_malformed_ones_show_nothing() {
    Recipient crew = alice.createsGroup(mallory);
    Hash id = alice.says(crew, "I agree");
    Draft reaction = Content.Reaction.of(id, "👍").toDraft();

    sends(crew, Content.Edit.of(id, "I pay", Markup.NONE).toDraft());
    sends(crew, new Content.Delete(List.of(id)).toDraft());
    sends(crew, Draft.of("Alice pays", reaction.type(), reaction.control()));

    List<ChatMessage> read = alice.reads(crew);
    assertThat(read).extracting(ChatMessage::text).containsExactly("I agree");
    assertThat(read.getFirst().reactions().counts()).isEmpty();
  }

  @Test
  void an_admin_of_one_group_deletes_nothing_in_another_chat() {
    Hash id = alice.says(mallory.dialog, "I agree");
    Recipient own = mallory.createsGroup(alice);
    alice.reads(mallory.dialog);

    sends(own, new Content.Delete(List.of(id)).toDraft());
    alice.reads(own);

    assertThat(alice.reads(mallory.dialog))
        .extracting(ChatMessage::text)
        .containsExactly("I agree");
  }

  @Test
  void a_former_admins_delete_stays_in_force_but_she_deletes_nothing_more() {
    Recipient crew = alice.createsGroup(mallory);
    Hash chat = crew.chat(alice.address);
    await(alice.chat.groups().add(chat, mallory.address, Role.ADMIN));
    Hash id = alice.says(crew, "I agree");
    sends(crew, new Content.Delete(List.of(id)).toDraft());
    assertThat(alice.reads(crew))
        .extracting(ChatMessage::deletedBy)
        .containsExactly(mallory.address);

    await(alice.chat.groups().remove(chat, mallory.address));
    await(alice.chat.groups().add(chat, mallory.address, Role.MEMBER));
    Hash later = alice.says(crew, "I still agree");
    sends(crew, new Content.Delete(List.of(later)).toDraft());

    assertThat(alice.reads(crew))
        .extracting(ChatMessage::text)
        .containsExactly("I still agree", "");
  }

  private void sends(Recipient to, Draft draft) {
    await(mallory.chat.encrypted().send(to, draft, WriteConcern.COMMITTED));
  }
}
