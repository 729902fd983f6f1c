package dev.parley.node.store.read;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.bus.MembersPage;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.RefusedQuery;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class MembersTest {

  private static final int ADDED = 30;

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Hash group = RecordFactory.group(alice, 1);
  private final TreeSet<Address> members = new TreeSet<>(List.of(alice));
  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory);
    List<MemberOp> ops = new ArrayList<>();
    ops.add(RecordFactory.create(alice, 1, ChatKind.GROUP, "title", NOW).withHlc(Hlc.of(NOW, 0)));
    for (int i = 1; i <= ADDED; i++) {
      ops.add(op(OpType.ADD, user(100 + i)).withHlc(Hlc.of(NOW, i)));
      members.add(user(100 + i));
    }
    for (int i = 1; i <= ADDED; i += 3) {
      ops.add(op(OpType.REMOVE, user(100 + i)).withHlc(Hlc.of(NOW, 100 + i)));
      members.remove(user(100 + i));
    }
    store.apply(ops, Source.REPLICA);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 21, 500})
  void pages_give_every_member_once_by_address_and_no_former_one(int limit) {
    List<Address> read = new ArrayList<>();
    Address after = null;
    do {
      MembersPage page = page(limit, after);
      assertThat(page.members()).hasSizeLessThanOrEqualTo(limit);
      page.members().forEach(member -> read.add(member.address()));
      after = page.next();
    } while (after != null);
    assertThat(read).containsExactlyElementsOf(members);
  }

  @Test
  void a_member_has_a_role_and_a_join_time() {
    assertThat(page(500, null).members())
        .contains(
            new MembersPage.Member(alice, Role.ADMIN, Hlc.of(NOW, 0), alice, null, 1, null),
            new MembersPage.Member(user(102), Role.MEMBER, Hlc.of(NOW, 2), alice, null, 0, null));
  }

  @Test
  void each_member_has_their_read_position_in_this_group() {
    store.local(ReadMark.of(group, 5, RecordFactory.signed(alice, NOW + 7)));
    store.local(ReadMark.of(group, 6, RecordFactory.signed(user(102), NOW + 8)));
    store.local(
        ReadMark.of(RecordFactory.group(alice, 2), 9, RecordFactory.signed(user(103), NOW)));

    Map<Address, ReadPosition> reads = new HashMap<>();
    for (MembersPage.Member member : page(500, null).members()) {
      if (member.read() != null) {
        reads.put(member.address(), member.read());
      }
    }
    assertThat(reads)
        .isEqualTo(
            Map.of(alice, new ReadPosition(5, NOW + 7), user(102), new ReadPosition(6, NOW + 8)));
  }

  @Test
  void a_page_may_begin_after_an_address_that_is_not_a_member() {
    Address first = members.first();
    byte[] before = new byte[Address.LENGTH];
    assertThat(page(1, Address.of(before)).members())
        .extracting(MembersPage.Member::address)
        .containsExactly(first);
    byte[] last = new byte[Address.LENGTH];
    java.util.Arrays.fill(last, (byte) -1);
    assertThat(page(1, Address.of(last)).members()).isEmpty();
  }

  @Test
  void a_former_member_cannot_list_the_members() {
    Query.Members query = new Query.Members(user(101), group, 10, null);
    assertThatThrownBy(() -> store.reads.answer(query)).isInstanceOf(RefusedQuery.class);
  }

  @Test
  void many_former_members_do_not_make_a_page_scan_unbounded() {
    List<MemberOp> ops = new ArrayList<>();
    for (int i = 1; i <= StoreReads.MAX_FORMER_MEMBERS + 500; i++) {
      Address passing = user(10_000 + i);
      ops.add(op(OpType.ADD, passing).withHlc(Hlc.of(NOW + 1, i)));
      ops.add(op(OpType.REMOVE, passing).withHlc(Hlc.of(NOW + 2, i)));
    }
    store.apply(ops, Source.REPLICA);
    MembersPage first = page(500, null);
    assertThat(first.next()).isNotNull();
    List<Address> read = new ArrayList<>();
    for (MembersPage page = first; page != null; ) {
      page.members().forEach(member -> read.add(member.address()));
      page = page.next() == null ? null : page(500, page.next());
    }
    assertThat(read).containsExactlyElementsOf(members);
  }

  private MembersPage page(int limit, Address after) {
    return store.reads.answer(new Query.Members(alice, group, limit, after));
  }

  private MemberOp op(OpType type, Address target) {
    return RecordFactory.op(alice, group, type, target, Role.MEMBER, ChatKind.GROUP, NOW);
  }
}
