package dev.parley.client.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.content.Poll;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.Responses;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.History;
import dev.parley.client.store.StoredMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How Ada's device stores responses.
class StoredResponsesTest {

  private static final long NOW = 1_765_972_800_000L;
  private static final Address ADA = Address.parse("0x" + "a".repeat(40));
  private static final Address BEN = Address.parse("0x" + "b".repeat(40));
  private static final Recipient CHAT = new Recipient.Peer(BEN);
  private static final NodeId NODE =
      NodeId.parse("16Uiu2HAmLfizdwU2229Fs9mY9bwp4Wpyy4HTPEwStkH29RtB1YRm");
  private static final Signature UNSIGNED = Signature.parse("01".repeat(Signature.LENGTH));
  private static final Poll DAYS = Poll.of("Day?", List.of("Sat", "Sun"));
  private static final StoredMessage POLL = message(ADA, Content.Text.of(DAYS), 0);

  @Test
  void unknown_responses_are_stored_but_neither_shown_nor_reported_and_hide_no_vote() {
    ChatStorageImpl storage = ChatStorageImpl.inMemory();
    List<StoredMessage> weeks = weeks(20);

    add(storage, weeks);
    assertThat(weeks).noneMatch(one -> view(storage).mayApply(CHAT, one.posted()));
    add(storage, List.of(POLL, vote(0, 1)));

    assertThat(weeks)
        .allMatch(one -> storage.history().has(one.chat(), one.id()))
        .noneMatch(StoredMessage::isShown);
    assertThat(view(storage).rows(CHAT, History.Range.OLDEST_FIRST, ChatReader.MAX_PAGE).all())
        .hasSize(1);
    assertThat(voters(storage)).containsExactly(List.of(BEN), List.of());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void the_latest_responses_of_each_author_are_kept_in_any_order(int seed) {
    ChatStorageImpl storage = ChatStorageImpl.inMemory();
    List<StoredMessage> weeks = weeks(Responses.MAX_PER_AUTHOR + 2);
    List<StoredMessage> all = new ArrayList<>(weeks);
    StoredMessage oldVote = vote(0, 1);
    all.addAll(
        List.of(
            POLL,
            oldVote,
            response(ADA, 0, 1),
            response(BEN, 0, 1_000),
            response(BEN, 100, 1_001)));
    Collections.shuffle(all, new Random(seed));

    all.forEach(one -> add(storage, List.of(one)));

    assertThat(all)
        .filteredOn(one -> !storage.history().has(one.chat(), one.id()))
        .containsExactlyInAnyOrder(
            oldVote, weeks.get(0), weeks.get(1), weeks.get(2), weeks.get(100));
  }

  private static List<List<Address>> voters(ChatStorageImpl storage) {
    return view(storage).find(CHAT, POLL.id()).orElseThrow().votes().byOption();
  }

  private static List<StoredMessage> weeks(int count) {
    return IntStream.range(0, count).mapToObj(week -> response(BEN, week, 2 + week)).toList();
  }

  private static StoredMessage response(Address author, int week, int time) {
    Bytes subKey = Bytes.of(ByteBuffer.allocate(Integer.BYTES).putInt(week).array());
    return message(
        author, Content.Response.of(POLL.id(), 200, subKey, DAYS.hash(), Bytes.EMPTY), time);
  }

  private static StoredMessage vote(int option, int time) {
    return message(BEN, Content.Vote.of(POLL.id(), List.of(option), DAYS.hash()), time);
  }

  private static StoredMessage message(Address author, Content content, int time) {
    Draft draft = content.toDraft();
    Signed signed =
        new Signed(author, NOW + time, NODE, SigningString.PLAIN, UNSIGNED, Hlc.of(NOW + time, 0));
    Message message =
        Message.dialog(
            author.equals(ADA) ? BEN : ADA,
            draft.type(),
            draft.text(),
            draft.control(),
            Drafts.directive(draft),
            signed);
    return StoredMessage.of(new ReadMessage(message, message, new Protection.None()), NOW);
  }

  private static void add(ChatStorageImpl storage, List<StoredMessage> messages) {
    storage.history().add(messages, view(storage).facts(CHAT), NOW);
  }

  private static StoreView view(ChatStorageImpl storage) {
    return new StoreView(
        storage,
        new Blocking(ADA, Set.of(), SharedSettings.NONE),
        chat -> ChatFacts.of(ADA, chat, null, _ -> false),
        NOW);
  }
}
