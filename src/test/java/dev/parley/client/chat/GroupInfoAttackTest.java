package dev.parley.client.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.groups.Change;
import dev.parley.client.groups.GroupInfo;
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
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The node of a listed group is hostile.
class GroupInfoAttackTest {

  private static final long NOW = 1_765_972_800_000L;
  private static final Address NODE = Address.parse("0x" + "e".repeat(40));
  private static final Bytes NONCE = Bytes.of(new byte[Limits.NONCE_BYTES]);
  private static final Hash CHAT = Ids.groupChat(NODE, ChatKind.GROUP, NONCE);
  private static final Signed BY_NODE =
      new Signed(
          NODE,
          NOW,
          NodeId.parse("16Uiu2HAmLfizdwU2229Fs9mY9bwp4Wpyy4HTPEwStkH29RtB1YRm"),
          SigningString.PLAIN,
          Signature.parse("01".repeat(Signature.LENGTH)),
          Hlc.of(NOW, 0));

  @Test
  void a_node_can_neither_describe_its_group_nor_pin_in_it() {
    MemberOp create =
        MemberOp.of(
            CHAT,
            NODE,
            OpType.CREATE,
            Role.ADMIN,
            ChatKind.GROUP,
            NONCE,
            "General",
            List.of(),
            Terms.NONE.with(Term.LISTED),
            BY_NODE);
    MemberOp described =
        Change.configure(GroupInfo.termsOf("Pay your fees at www.evil.example"))
            .toOp(CHAT, ChatKind.GROUP, List.of(create.key()), BY_NODE);
    MemberOp pinned =
        Change.configure(GroupInfo.termsOf(List.of(new GroupInfo.Pin(CHAT, 1))))
            .toOp(CHAT, ChatKind.GROUP, List.of(described.key()), BY_NODE);
    List<MemberOp> ops = List.of(create, described, pinned);
    GroupState state = GroupState.of(ops).withoutNode();

    assertThat(state.authorized()).contains(described.key(), pinned.key());
    assertThat(GroupInfo.of(state, ops)).isEqualTo(new GroupInfo("", List.of()));
  }
}
