package dev.parley.client.chat;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Poll;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.groups.Change;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.StoredMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Terms;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each member of a full group votes. Allocated memory measures the work, on any machine.
@Tag("slow")
class ManyVotesTest {

  private static final long NOW = 1_765_972_800_000L;
  private static final Address ADMIN = member(0);
  private static final Bytes NONCE = Bytes.of(new byte[Limits.NONCE_BYTES]);
  private static final Hash CHAT = Ids.groupChat(ADMIN, ChatKind.GROUP, NONCE);
  private static final Recipient GROUP = new Recipient.Group(CHAT);
  private static final NodeId NODE =
      NodeId.parse("16Uiu2HAmLfizdwU2229Fs9mY9bwp4Wpyy4HTPEwStkH29RtB1YRm");
  private static final Signature UNSIGNED = Signature.parse("01".repeat(Signature.LENGTH));

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void all_of_a_thousand_votes_count_and_the_work_grows_linearly(boolean comesPollFirst) {
    long ofFew = bytesToTakeIn(100, comesPollFirst);

    assertThat(bytesToTakeIn(1_000, comesPollFirst)).isLessThan(20 * ofFew);
  }

  /// Takes in the votes one by one, as a stream of events does, and shows the poll.
  private static long bytesToTakeIn(int members, boolean comesPollFirst) {
    GroupState state = groupOf(members);
    ChatStorageImpl storage = ChatStorageImpl.inMemory();
    StoreView view =
        new StoreView(
            storage,
            new Blocking(ADMIN, Set.of(), SharedSettings.NONE),
            _ -> ChatFacts.ofGroup(ADMIN, state, _ -> false),
            NOW);
    Poll days = Poll.of("Day?", List.of("Sat", "Sun"));
    StoredMessage poll = message(ADMIN, Content.Text.of(days));
    List<StoredMessage> all = new ArrayList<>();
    for (int i = 0; i < members; i++) {
      all.add(message(member(i), Content.Vote.of(poll.id(), List.of(i % 2), days.hash())));
    }
    all.add(comesPollFirst ? 0 : members, poll);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    for (StoredMessage message : all) {
      storage.history().add(List.of(message), view.facts(GROUP), NOW);
      assertThat(view.mayApply(GROUP, message.posted())).isEqualTo(message != poll);
    }

    assertThat(view.find(GROUP, poll.id()).orElseThrow().votes().byOption())
        .extracting(List::size)
        .containsExactly(members / 2, members / 2);
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  private static GroupState groupOf(int members) {
    List<MemberOp> ops = new ArrayList<>();
    ops.add(
        MemberOp.of(
            CHAT,
            ADMIN,
            OpType.CREATE,
            Role.ADMIN,
            ChatKind.GROUP,
            NONCE,
            "",
            List.of(),
            Terms.NONE,
            signed(ADMIN)));
    for (int i = 1; i < members; i++) {
      List<Hash> prev = List.of(ops.get(i - 1).key());
      ops.add(Change.add(member(i), Role.MEMBER).toOp(CHAT, ChatKind.GROUP, prev, signed(ADMIN)));
    }
    return GroupState.of(ops);
  }

  private static Address member(int number) {
    return Address.of(ByteBuffer.allocate(Address.LENGTH).putInt(number + 1).array());
  }

  private static Signed signed(Address author) {
    return new Signed(author, NOW, NODE, SigningString.PLAIN, UNSIGNED, Hlc.of(NOW, 0));
  }

  private static StoredMessage message(Address author, Content content) {
    Draft draft = content.toDraft();
    Message message =
        Message.group(
            CHAT, ChatKind.GROUP, draft.type(), draft.text(), draft.control(), signed(author));
    return StoredMessage.of(new ReadMessage(message, message, new Protection.None()), NOW);
  }
}
