package dev.parley.client.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ChatTest {

  private final Staged stage =
      new Staged(
          new ChatModel(Staged.offlineClient(), Runnable::run, new ChatModel.Listener() {}, true));
  private final Chat ada = stage.person("Ada");

  @Test
  void a_message_whose_key_came_late_becomes_readable() {
    ChatMessage readable = stage.writes(ada, "here it is");
    ada.add(List.of(readable.withRemark("waiting for the key")));
    assertThat(ada.entries()).doesNotContain(readable);

    ada.add(List.of(readable));

    assertThat(ada.entries()).containsExactly(readable);
  }

  @Test
  void a_reply_gets_its_quote_when_the_earlier_page_is_loaded() {
    ChatMessage question = stage.answers(ada, "tea?");
    ada.unload();
    stage.replies(ada, Quote.unknown(question.id()), "yes");

    ada.add(List.of(question));

    assertThat(ada.entries().last().quote())
        .isEqualTo(new Quote(question.id(), question.author(), "tea?"));
  }
}
