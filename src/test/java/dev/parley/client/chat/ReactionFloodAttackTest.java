package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Author;
import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.client.Markup;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.Chatters.User;
import dev.parley.client.conversation.Reactions;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.Signed;
import dev.parley.protocol.SigningString;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member sends 10 000 reactions to one message. */
class ReactionFloodAttackTest {

  @Test
  @Tag("slow")
  void one_reaction_counts_and_the_other_messages_are_unharmed(@TempDir Path directory) {
    try (Chatters chatters = new Chatters(directory)) {
      User alice = chatters.user();
      User mallory = chatters.user();
      Recipient crew = alice.createsGroup(mallory);
      Hash typo = alice.says(crew, "teh plan");
      // The flood is plain, and so counts only for a plain text.
      Outgoing plain = Outgoing.of("target").unencrypted().withConcern(WriteConcern.COMMITTED);
      Hash target = await(alice.chat.send(crew, plain)).receipt().key();
      await(alice.chat.edit(crew, typo, "the plan", Markup.NONE));
      long start = chatters.clock.millis();
      Author author = new Author(mallory.key, SigningString.PLAIN, chatters.node.peerId());
      chatters.node.receive(
          IntStream.range(0, 10_000)
              .mapToObj(
                  i -> {
                    Draft draft = new Content.Reaction(target, i == 9_999 ? "🎉" : "👍").toDraft();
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
                        .stamped(Hlc.of(start + i, 0));
                  })
              .toList());
      chatters.clock.advance(Duration.ofSeconds(20));

      List<ChatMessage> read = alice.reads(crew);

      assertThat(read).extracting(ChatMessage::text).containsExactly("target", "the plan");
      assertThat(read.get(0).reactions().counts())
          .containsExactly(new Reactions.Count("🎉", 1, false));
      assertThat(alice.files()).hasSizeLessThan(4_000);
      assertThat(alice.chat.reader().ledger(crew).bytes()).isLessThan(10_000);
    }
  }

  @Test
  void changes_of_messages_that_do_not_exist_evict_no_change_of_others() {
    Address alice = SigningKey.random().address();
    Address mallory = SigningKey.random().address();
    Ledger ledger = new Ledger();
    ledger.add(List.of(message(alice, new Content.Delete(List.of(id(-1))))), 0);

    String words = "x".repeat(40_000);
    for (int i = 0; i < 500; i++) {
      ledger.add(List.of(message(mallory, new Content.Edit(id(i), words, Markup.NONE))), 0);
      assertThat(ledger.bytes()).isLessThanOrEqualTo(Ledger.MAX_BYTES);
    }

    assertThat(ledger.changes(id(-1))).hasSize(1);
  }

  private static Hash id(int number) {
    return Hash.of(ByteBuffer.allocate(Hash.LENGTH).putInt(number).array());
  }

  private static ReadMessage message(Address author, Content content) {
    Draft draft = content.toDraft();
    NodeId node = NodeId.ofPublicKey(ByteBuffer.allocate(33).put((byte) 2).array());
    Signed signed = new Signed(author, 1, node, 1, Signature.of(new byte[Signature.LENGTH]), 1);
    Message message =
        Message.group(id(0), ChatKind.GROUP, draft.type(), draft.text(), draft.control(), signed);
    return new ReadMessage(message, message, new Protection.None());
  }
}
