package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Markup;
import dev.parley.client.conversation.ReactionsImpl.CountImpl;
import dev.parley.client.http.RequestSigner;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SigningString;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member sends 10 000 reactions to one message.
@Tag("slow")
class ReactionFloodAttackTest {

  @Test
  void one_reaction_applies_and_the_other_messages_are_unharmed(@TempDir Path directory) {
    try (ChatUsers chatters = new ChatUsers(directory)) {
      User alice = chatters.user();
      User mallory = chatters.user();
      Recipient crew = alice.createsGroup(mallory);
      Hash typo = alice.says(crew, "teh plan");
      // The flood is plain, and so counts only for a plain text.
      Outgoing plain = Outgoing.of("target").unencrypted().withConcern(WriteConcern.COMMITTED);
      Hash target = await(alice.chat.send(crew, plain)).receipt().key();
      await(alice.chat.edit(crew, typo, "the plan", Markup.NONE));
      long start = chatters.clock.millis();
      RequestSigner author =
          new RequestSigner(mallory.key, SigningString.PLAIN, chatters.node.peerId());
      chatters.node.receive(
          IntStream.range(0, 10_000)
              .mapToObj(i -> {
                Draft draft = Content.Reaction.of(target, i == 9_999 ? "🎉" : "👍").toDraft();
                return author
                    .record(
                        start + i,
                        signed ->
                            Message.group(
                                crew.chat(alice.address),
                                ChatKind.GROUP,
                                draft.type(),
                                draft.text(),
                                draft.control(),
                                signed))
                    .withHlc(Hlc.of(start + i, 0));
              })
              .toList());
      chatters.clock.advance(Duration.ofSeconds(20));

      List<ChatMessage> read = alice.reads(crew);

      assertThat(read).extracting(ChatMessage::text).containsExactly("target", "the plan");
      assertThat(read.getFirst().reactions().counts())
          .containsExactly(new CountImpl("🎉", 1, false));
      assertThat(alice.storage.history().changesOf(crew.chat(alice.address), target))
          .hasSizeLessThan(10);
    }
  }
}
