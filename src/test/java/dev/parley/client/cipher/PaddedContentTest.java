package dev.parley.client.cipher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.content.AttachmentImpl;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PaddedContentTest {

  @Test
  void the_longest_text_with_all_items_can_be_encrypted() {
    Hash id = Hash.of(new byte[Hash.LENGTH]);
    List<Mention> mentions =
        IntStream.range(0, 2 * Markup.MAX_MENTIONS)
            .mapToObj(i -> new Mention(i, i + 1, Mention.ALL))
            .toList();
    Draft longest =
        Content.Text.of("a".repeat(Content.MAX_TEXT_BYTES))
            .withReplyTo(id)
            .withFiles(List.of(new AttachmentImpl(id, id, 1, 1, 1, 1, id, "n".repeat(146))))
            .withMarkup(Markup.of(true, mentions))
            .withForwarded(true)
            .withTimer(Duration.ofDays(1))
            .withPrevious(new Content.Previous(id, 1))
            .toDraft();

    assertThat(PaddedContent.decode(Bytes.of(PaddedContent.encode(longest)))).isEqualTo(longest);
  }
}
