package dev.parley.client.conversation;

import static dev.parley.client.conversation.Story.id;
import static dev.parley.client.conversation.Story.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.IdentityBlob.Item;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.conversation.ReactionsImpl.CountImpl;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A member sends what no honest client would. It is ignored or bounded, and harms nothing else.
class HostileChangeAttackTest {

  private static final long DEMOTED_AT = 9_000;
  private static final long YEAR_LATER = 365 * Hlc.DAY_MS;

  /// Ada is an admin, Ben and Cy are members, and Dan was an admin until [#DEMOTED_AT].
  private final Story group =
      Story.all().stream()
          .filter(story -> story.toString().startsWith("a former admin deletes nothing"))
          .findFirst()
          .orElseThrow();

  private final ChatFacts facts =
      ChatFacts.ofGroup(group.reader(), GroupState.of(group.ops()), _ -> false);
  private final Posted text = posted(1, user("ben"), 1_000, Content.Text.of("I agree"));

  @Test
  void nobody_changes_what_somebody_else_wrote() {
    Content edit = Content.Edit.of(text.id(), "I pay", Markup.NONE);
    Content delete = new Content.Delete(List.of(text.id()));
    List<Posted> changes =
        List.of(
            posted(2, user("cy"), 2_000, edit),
            posted(3, user("ada"), 3_000, edit),
            posted(4, user("cy"), 4_000, delete),
            posted(5, user("eve"), 5_000, delete),
            posted(6, user("eve"), 6_000, Content.Reaction.of(text.id(), "👎")));

    assertThat(view(text, changes)).isEqualTo(view(text, List.of()));
  }

  @Test
  void a_former_admin_deletes_no_text_from_after_his_term_with_any_timestamp() {
    Posted later = posted(1, user("ben"), DEMOTED_AT + 1, Content.Text.of("I agree"));
    for (long ts : new long[] {5, DEMOTED_AT - 1, DEMOTED_AT, YEAR_LATER}) {
      Posted delete = posted(2, user("dan"), ts, new Content.Delete(List.of(later.id())));

      assertThat(view(later, List.of(delete))).isEqualTo(view(later, List.of()));
    }
  }

  @Test
  void mentions_at_any_offset_stay_inside_the_text_and_cut_no_character() {
    String words = "ö👋a";
    List<String> mentioned = new ArrayList<>();
    int[] offsets = {0, 1, 2, 3, 4, 5, 6, 7, 8, 0x7fff, 0x8000, 0xffff};
    for (int start : offsets) {
      for (int length : offsets) {
        Content content = Content.of(Draft.of(words, 0, mention(start, length)));
        Content.Text shown =
            (Content.Text) view(posted(1, user("cy"), 1_000, content), List.of()).content();
        assertThat(shown.text()).isEqualTo(words);
        shown
            .markup()
            .mentions()
            .forEach(one -> mentioned.add(words.substring(one.start(), one.end())));
      }
    }

    assertThat(mentioned).containsExactly("ö", "ö👋", "ö👋a", "👋", "👋a", "a");
  }

  @Test
  void of_thousands_of_mentions_or_targets_only_the_first_are_read() {
    ByteArrayOutputStream items = new ByteArrayOutputStream();
    for (int i = 0; i < 1_000; i++) {
      items.writeBytes(mention(i, 1).view());
      items.writeBytes(new Item(1, id(i)).encode().view());
    }
    Bytes control = Bytes.of(items.toByteArray());

    Content.Text many = (Content.Text) Content.of(Draft.of("a".repeat(1_000), 0, control));

    assertThat(many.markup().mentions())
        .hasSize(Markup.MAX_MENTIONS)
        .startsWith(new Mention(0, 1, user("ben")));
    assertThat(Content.of(Draft.control(13, control)).targets())
        .hasSize(Content.Delete.MAX_TARGETS);
  }

  @Test
  void a_crowd_with_different_emoji_shows_twenty_and_the_readers_own() {
    List<Posted> changes = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      Address author = Address.of(ByteBuffer.allocate(Address.LENGTH).putInt(i + 1).array());
      changes.add(
          posted(
              2 + i,
              author,
              2_000 + i,
              Content.Reaction.of(text.id(), Character.toString(0x1f400 + i))));
    }
    ChatFacts last = ChatFacts.ofGroup(changes.get(299).author(), null, _ -> false);

    List<Reactions.Count> counts = MessageView.of(text, changes, last, 0).reactions().counts();

    assertThat(counts)
        .hasSize(Reactions.MAX_EMOJI)
        .endsWith(new CountImpl(Character.toString(0x1f400 + 299), 1, true));
  }

  private MessageView view(Posted message, List<Posted> changes) {
    return MessageView.of(message, changes, facts, YEAR_LATER);
  }

  private static Posted posted(int number, Address author, long ts, Content content) {
    boolean isText = content instanceof Content.Text;
    return new Posted(id(number), author, ts, Hlc.of(ts, 0), isText, true, content, ts, null);
  }

  private static Bytes mention(int start, int length) {
    ByteBuffer value = ByteBuffer.allocate(24).putShort((short) start).putShort((short) length);
    return new Item(6, Bytes.of(value.put(user("ben").view()).array())).encode();
  }
}
