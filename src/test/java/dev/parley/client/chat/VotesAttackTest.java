package dev.parley.client.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.content.Poll;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.Repeats;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.History;
import dev.parley.client.store.StoredMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Ben has changed his client. This is Ada's device.
class VotesAttackTest {

  private static final long NOW = 1_765_972_800_000L;
  private static final Address ADA = Address.parse("0x" + "a".repeat(40));
  private static final Address BEN = Address.parse("0x" + "b".repeat(40));
  private static final Recipient CHAT = new Recipient.Peer(BEN);
  private static final NodeId NODE =
      NodeId.parse("16Uiu2HAmLfizdwU2229Fs9mY9bwp4Wpyy4HTPEwStkH29RtB1YRm");
  private static final Signature UNSIGNED = Signature.parse("01".repeat(Signature.LENGTH));

  private final ChatStorageImpl storage = ChatStorageImpl.inMemory();
  private int stamps;

  @Test
  void a_vote_counts_only_for_the_question_that_its_author_saw() {
    Message heldBack = signed(BEN, poll("Sell the boats?"), NOW);
    add(signed(BEN, Repeats.naming(Repeats.Attempt.of(heldBack), poll("Pizza?")), NOW + 1));
    add(signed(ADA, shown().getFirst().vote(List.of(0)).toDraft(), NOW + 2));
    assertThat(counts()).containsExactly("Pizza? [1, 0]");

    add(heldBack.withHlc(Hlc.of(NOW, 100)));

    assertThat(counts()).containsExactlyInAnyOrder("Pizza? [1, 0]", "Sell the boats? [0, 0]");
  }

  private static Draft poll(String question) {
    return Content.Text.of(Poll.of(question, List.of("Yes", "No"))).toDraft();
  }

  private Message signed(Address author, Draft draft, long ts) {
    Signed signed =
        new Signed(author, ts, NODE, SigningString.PLAIN, UNSIGNED, Hlc.of(NOW, ++stamps));
    Address peer = author.equals(ADA) ? BEN : ADA;
    return Message.dialog(
        peer, draft.type(), draft.text(), draft.control(), Drafts.directive(draft), signed);
  }

  private void add(Message message) {
    StoredMessage stored =
        StoredMessage.of(new ReadMessage(message, message, new Protection.None()), NOW);
    storage.history().add(List.of(stored), view().facts(CHAT), NOW);
  }

  private StoreView view() {
    return new StoreView(
        storage,
        new Blocking(ADA, Set.of(), SharedSettings.NONE),
        chat -> ChatFacts.of(ADA, chat, null, _ -> false),
        NOW);
  }

  private List<ChatMessage> shown() {
    return view().rows(CHAT, History.Range.OLDEST_FIRST, ChatReader.MAX_PAGE).all();
  }

  private List<String> counts() {
    return shown().stream()
        .map(one ->
            one.poll().question() + ' ' + one.votes().byOption().stream().map(List::size).toList())
        .toList();
  }
}
