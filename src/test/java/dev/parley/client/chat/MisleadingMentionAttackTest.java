package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.chat.text.ContentText;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.conversation.Markdown;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A sender puts words under a mention that are not the name of the user whom it mentions.
@Tag("slow")
class MisleadingMentionAttackTest {

  @TempDir private static Path directory;
  private static ChatUsers chatters;

  private final User mallory = chatters.user();
  private final User bob = chatters.user();

  @BeforeAll
  static void startNode() {
    chatters = new ChatUsers(directory);
  }

  @AfterAll
  static void stopNode() {
    chatters.close();
  }

  private static Markup covering(String text, String words, Address user) {
    int start = text.indexOf(words);
    return Markup.of(true, List.of(new Mention(start, start + words.length(), user)));
  }

  private Hash mentions(Recipient chat, String text, String words, Address user) {
    return mallory.sends(chat, Content.Text.of(text).withMarkup(covering(text, words, user)));
  }

  private String quoteOf(Hash id) {
    bob.replies(mallory.dialog, id, "what?");
    Quote quote = bob.reads(mallory.dialog).getFirst().quote();
    return ContentText.of(quote, user -> user.equals(bob.address) ? "Bob" : "Mallory");
  }

  @Test
  void a_quote_shows_the_readers_name() {
    Hash id = mentions(bob.dialog, "**pay** @boss now", "@boss", bob.address);
    assertThat(quoteOf(id)).isEqualTo("Mallory: pay @Bob now");
    assertThat(bob.reads(mallory.dialog).getFirst().quote().text()).doesNotContain("boss");

    await(
        mallory.chat.edit(
            bob.dialog, id, "ask @chief", covering("ask @chief", "@chief", bob.address)));
    assertThat(quoteOf(id)).isEqualTo("Mallory: ask @Bob");
  }

  @Test
  void a_quote_that_ends_inside_a_mention_shows_the_readers_name() {
    String words = "@boss".repeat(40);

    assertThat(quoteOf(mentions(bob.dialog, "pay " + words, words, bob.address)))
        .isEqualTo("Mallory: pay @Bob");
  }

  @Test
  void an_ignored_mention_is_quoted_and_found_by_its_words() {
    Hash id = mentions(bob.dialog, "pay @boss", "@boss", chatters.user().address);

    assertThat(quoteOf(id)).isEqualTo("Mallory: pay @boss");
    assertThat(bob.finds("boss")).hasSize(1);
  }

  @Test
  void search_does_not_match_the_words_under_a_mention() {
    Recipient crew = mallory.createsGroup(bob);
    mentions(crew, "pay @boss", "@boss", bob.address);
    mentions(bob.dialog, "pay @boss", "@boss", bob.address);
    Hash edited = mallory.says(crew, "hello");
    await(
        mallory.chat.edit(crew, edited, "pay @boss", covering("pay @boss", "@boss", bob.address)));
    bob.reads(crew);
    bob.reads(mallory.dialog);

    assertThat(bob.finds("pay")).hasSize(3);
    assertThat(bob.finds("boss")).isEmpty();
  }

  @Test
  void a_stored_preview_shows_the_address() {
    mentions(bob.dialog, "pay @boss", "@boss", bob.address);
    bob.inbox();
    assertThat(storedPreview()).startsWith("pay @0x");

    Hash id = mentions(bob.dialog, "ask @boss", "@boss", bob.address);
    bob.reads(mallory.dialog);
    assertThat(storedPreview()).startsWith("ask @0x");

    await(
        mallory.chat.edit(
            bob.dialog, id, "call @boss", covering("call @boss", "@boss", bob.address)));
    bob.reads(mallory.dialog);
    assertThat(storedPreview()).startsWith("call @0x");
  }

  private String storedPreview() {
    Content said =
        bob.chat.reader().view().row(bob.storage.chats().get(mallory.dialog)).last().content();
    return Markdown.withLabels(said.text(), said.markup(), mention -> "@" + mention.user());
  }
}
