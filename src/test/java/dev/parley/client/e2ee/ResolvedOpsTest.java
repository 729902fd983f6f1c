package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ResolvedOpsTest {

  private final Random random = new Random(1);
  private final Address founder = newAddress();
  private final List<MemberOp> ops = new ArrayList<>();
  private ChatKind kind = ChatKind.NETWORK;

  @Test
  void a_link_a_join_an_approval_and_their_removals_take_the_fast_path() {
    Address link = newAddress();
    Address user = newAddress();
    append(founder, OpType.CREATE, founder, Role.ADMIN, Terms.NONE, List.of());
    appendFast(founder, OpType.ADD, link, Role.INVITATION, 0);
    appendFast(link, OpType.ADD, user, Role.MEMBER, 1);
    appendFast(founder, OpType.ADD, user, Role.MEMBER, 1);
    appendFast(founder, OpType.REMOVE, user, Role.MEMBER, 2, 3);
    appendFast(founder, OpType.REMOVE, link, Role.INVITATION, 4);
  }

  @Test
  @Tag("slow")
  void the_fast_path_agrees_with_the_full_resolver_in_random_histories() {
    for (int round = 0; round < 1_000; round++) {
      ops.clear();
      kind = pick(List.of(ChatKind.NETWORK, ChatKind.GROUP));
      append(
          founder,
          OpType.CREATE,
          founder,
          Role.ADMIN,
          pick(List.of(Terms.NONE, Terms.NONE.with(Term.LISTED))),
          List.of());
      while (ops.size() < 20) {
        appendRandom();
      }
      if (oneIn(3)) {
        ops.add(ops.remove(random.nextInt(ops.size())));
      }
      ResolvedOps resolved = ResolvedOps.NONE;
      for (int size = 1; size <= ops.size(); size++) {
        resolved = resolved.update(List.copyOf(ops.subList(0, size)));
        assertEqualsFullResolver(resolved);
      }
    }
  }

  private static void assertEqualsFullResolver(ResolvedOps resolved) {
    ResolvedOps full = ResolvedOps.of(resolved.ops());
    assertThat(resolved).isEqualTo(full);
    assertThat(List.copyOf(resolved.state().limited().keySet()))
        .isEqualTo(List.copyOf(full.state().limited().keySet()));
  }

  private void appendFast(Address author, OpType type, Address target, Role role, int... prev) {
    ResolvedOps before = ResolvedOps.of(List.copyOf(ops));
    append(
        author,
        type,
        target,
        role,
        Terms.NONE,
        Arrays.stream(prev).mapToObj(index -> ops.get(index).key()).toList());
    assertEqualsFullResolver(before.tryUpdate(List.copyOf(ops)).orElseThrow());
  }

  /// Mostly ordinary ops. Some are concurrent or unauthorized, and a key may have several roles.
  private void appendRandom() {
    GroupState state = GroupState.of(ops);
    List<MemberOp> adds =
        ops.stream()
            .filter(op -> op.type() != OpType.REMOVE && state.authorized().contains(op.key()))
            .toList();
    MemberOp signer =
        pick(adds.stream().filter(op -> op.role() != Role.MEMBER || oneIn(4)).toList());
    boolean isAdmin = signer.role() == Role.ADMIN;
    boolean removes = adds.size() > 3 && oneIn(signer.role().isLimited() ? 8 : 2);
    MemberOp known = pick(adds);
    Role usual =
        removes ? known.role() : signer.role() == Role.NODE ? Role.INVITATION : Role.MEMBER;
    List<Hash> prev = new ArrayList<>(isAdmin ? state.heads() : List.of(signer.key()));
    if (isAdmin && oneIn(2)) {
      ops.stream().filter(_ -> oneIn(3)).limit(8).forEach(op -> prev.add(op.key()));
    }
    append(
        signer.target(),
        removes ? OpType.REMOVE : OpType.ADD,
        removes || (adds.size() > 3 && oneIn(3)) ? known.target() : newAddress(),
        oneIn(isAdmin ? 2 : 6) ? pick(List.of(Role.values())) : usual,
        oneIn(2)
            ? Terms.NONE
            : pick(
                List.of(
                    Terms.NONE.with(Term.FOR_NODES),
                    Terms.NONE.with(Term.INVITER, pick(adds).target()))),
        oneIn(8) ? List.of(pick(ops).key()) : prev);
  }

  private void append(
      Address author, OpType type, Address target, Role role, Terms terms, List<Hash> prev) {
    Bytes nonce = Bytes.of(new byte[Limits.NONCE_BYTES]);
    ops.add(
        MemberOp.of(
            Ids.groupChat(founder, kind, nonce),
            target,
            type,
            role,
            kind,
            type == OpType.CREATE ? nonce : Bytes.EMPTY,
            "",
            prev.stream().distinct().sorted().toList(),
            terms,
            RecordFactory.signed(author, 1 + ops.size()).withHlc(1 + random.nextInt(9))));
  }

  private Address newAddress() {
    return Address.parse(String.format(Locale.ROOT, "0x%040x", random.nextLong()));
  }

  private boolean oneIn(int chances) {
    return random.nextInt(chances) == 0;
  }

  private <T> T pick(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }
}
