package dev.parley.node.store.purge;

import static dev.parley.node.store.RecordFactory.dialog;
import static dev.parley.node.store.RecordFactory.signed;
import static dev.parley.node.store.RecordFactory.toGroup;
import static dev.parley.node.store.RecordFactory.user;
import static dev.parley.node.store.purge.PrivateStore.ADA;
import static dev.parley.node.store.purge.PrivateStore.BEN;
import static dev.parley.node.store.purge.PrivateStore.CLEO;
import static dev.parley.node.store.purge.PrivateStore.ROOT;
import static dev.parley.node.store.purge.PrivateStore.STRANGER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Conditions;
import dev.parley.node.bus.Conversation;
import dev.parley.node.bus.MessageRange;
import dev.parley.node.bus.OptionalReply;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.Store;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What each kind of purge takes, and what it leaves.
@Tag("slow")
class PurgeTest {

  private static final Terms STRANGERS = Terms.NONE.with(Term.STRANGERS);

  @TempDir Path directory;
  private PrivateStore club;

  @BeforeEach
  void open() {
    club = new PrivateStore(directory);
  }

  @AfterEach
  void close() {
    club.close();
  }

  private Message say(Address from, Address to) {
    return club.receive(dialog(from, to, "hello", club.tick()));
  }

  private Identity name(Address user) {
    return club.receive(Identity.of(Bytes.of(new byte[] {1}), signed(user, club.tick())));
  }

  private ReadMark read(Address user, Hash chat) {
    return club.receive(ReadMark.of(chat, 1, signed(user, club.tick())));
  }

  private MemberOp create(Address creator) {
    return RecordFactory.create(creator, 1, ChatKind.GROUP, "Boats", club.tick());
  }

  private MemberOp op(Address author, OpType type, Address target, Role role, MemberOp prev) {
    return RecordFactory.op(
        author, prev.chat(), type, target, role, ChatKind.GROUP, club.tick(), prev.key());
  }

  private List<Hash> inbox(Address user) {
    Query.Conversations query = new Query.Conversations(user, InboxFilter.ALL, 100, null);
    return club.store.answer(query).conversations().stream().map(Conversation::chat).toList();
  }

  @Test
  void records_takes_the_named_messages_and_no_other_kind_of_record() {
    Message kept = say(BEN, CLEO);
    club.nowMs += 3_600_000;
    Message named = say(BEN, CLEO);
    MemberOp group = club.receive(create(BEN));
    Identity identity = name(BEN);

    club.purge(Terms.NONE.with(Term.RECORDS, List.of(named.key(), group.key(), identity.key())));

    assertThat(club.served(kept, named, group, identity)).containsExactly(kept, group, identity);
    assertThat(inbox(CLEO)).containsExactly(kept.chat());
    assertThat(club.offer(named).refusal()).isEqualTo(Refusal.PURGED);
  }

  @Test
  void chats_covers_a_group_permanently_but_never_the_roster() {
    MemberOp group = club.receive(create(BEN));
    MemberOp add = club.receive(op(BEN, OpType.ADD, CLEO, Role.MEMBER, group));
    Message message = club.receive(toGroup(CLEO, group.chat(), ChatKind.GROUP, "hi", club.tick()));
    ReadMark mark = read(BEN, group.chat());
    Message other = say(BEN, CLEO);
    assertThat(inbox(CLEO)).hasSize(2);

    club.purge(Terms.NONE.with(Term.CHATS, List.of(group.chat(), PrivateStore.ID)));

    assertThat(club.served(group, add, message, mark, other, club.adaAdded))
        .containsExactly(other, club.adaAdded);
    assertThat(inbox(CLEO)).containsExactly(other.chat());
    assertThat(club.store.heads(group.chat())).isEmpty();
    assertThat(club.store.apply(List.of(create(BEN)), Source.LOCAL).outcomes().getFirst().refusal())
        .isEqualTo(Refusal.PURGED);
  }

  @Test
  void authors_takes_what_was_signed_until_the_purge_and_leaves_the_ops() {
    MemberOp group = club.receive(create(BEN));
    Message answer = say(CLEO, BEN);
    Message before = say(BEN, CLEO);
    Identity identity = name(BEN);
    ReadMark mark = read(BEN, before.chat());
    MemberOp purge = club.purgeOp(Terms.NONE.with(Term.AUTHORS, BEN));
    Message after = say(BEN, ADA);

    club.receive(purge);
    club.finish();

    assertThat(club.served(group, answer, before, identity, mark, after))
        .containsExactly(group, answer, after);
    say(BEN, CLEO);
  }

  @Test
  void strangers_leaves_nothing_of_a_flood_and_all_of_a_former_member() {
    Message former = say(CLEO, BEN);
    club.receive(club.op(ROOT, OpType.REMOVE, CLEO, Role.MEMBER, Terms.NONE));
    MemberOp group = club.receive(create(STRANGER));
    club.receive(op(STRANGER, OpType.ADD, BEN, Role.MEMBER, group));
    club.receive(op(STRANGER, OpType.ADD, BEN, Role.MEMBER, create(user(7))));
    name(STRANGER);
    read(STRANGER, former.chat());
    for (int i = 0; i < 2 * Sweep.SLICE_ROWS; i++) {
      club.nowMs += 60_000;
      say(STRANGER, i % 3 == 0 ? BEN : ADA);
    }

    club.purge(STRANGERS);

    assertThat(club.bytesOf(STRANGER)).isZero();
    assertThat(inbox(BEN)).containsExactly(former.chat());
    assertThat(inbox(ADA)).isEmpty();
  }

  @Test
  void strangers_leaves_their_ops_in_the_roster_and_in_a_group_of_a_member() {
    MemberOp group = club.receive(create(BEN));
    MemberOp admin = club.receive(op(BEN, OpType.ADD, STRANGER, Role.ADMIN, group));
    MemberOp reader = club.receive(op(BEN, OpType.ADD, CLEO, Role.MEMBER, admin));
    MemberOp removal = club.receive(op(STRANGER, OpType.REMOVE, CLEO, Role.MEMBER, reader));
    MemberOp inRoster =
        club.receive(club.op(STRANGER, OpType.ADD, user(7), Role.MEMBER, Terms.NONE));

    club.purge(STRANGERS);

    assertThat(club.served(removal, inRoster)).hasSize(2);
    assertThat(inbox(CLEO)).isEmpty();
  }

  @Test
  void an_op_that_came_before_its_create_is_accepted_after_it() {
    MemberOp group = create(BEN);
    MemberOp early = op(STRANGER, OpType.ADD, CLEO, Role.MEMBER, group);
    club.purge(STRANGERS);
    assertThat(club.offer(early).refusal()).isEqualTo(Refusal.PURGED);

    club.store.apply(
        List.of(PrivateStore.stamped(group), PrivateStore.stamped(early)), Source.REPLICA);

    assertThat(club.served(group, early)).hasSize(2);
  }

  @Test
  void a_newcomer_whose_join_arrives_late_loses_nothing() {
    Message beforePurge = say(STRANGER, BEN);
    club.purge(STRANGERS);
    Message soonAfter = dialog(STRANGER, BEN, "hi", club.tick());
    assertThat(club.offer(soonAfter).refusal()).isEqualTo(Refusal.PURGED);
    club.nowMs += Purges.STRANGERS_AHEAD_MS;
    Message afterPurge = say(STRANGER, BEN);
    assertThat(club.served(beforePurge, afterPurge)).containsExactly(afterPurge);

    club.add(STRANGER);
    club.finish();
    club.receive(soonAfter);

    assertThat(club.served(beforePurge, soonAfter, afterPurge)).hasSize(3);
  }

  @Test
  void strangers_takes_a_flood_that_is_dated_as_far_ahead_as_nodes_allow() {
    long timestampMs = club.nowMs + Limits.MAX_DRIFT_MS;
    Message junk = dialog(STRANGER, BEN, "junk", timestampMs + Limits.MAX_HLC_DISTANCE_MS);
    club.store.apply(List.of(junk.withHlc(Hlc.of(timestampMs, 0))), Source.REPLICA);
    assertThat(club.bytesOf(STRANGER)).isPositive();

    club.purge(STRANGERS);

    assertThat(club.bytesOf(STRANGER)).isZero();
  }

  @Test
  void a_key_whose_add_becomes_unauthorized_is_a_stranger_again() {
    MemberOp junior = club.receive(club.op(ADA, OpType.ADD, user(7), Role.ADMIN, Terms.NONE));
    MemberOp purge = club.op(ADA, OpType.PURGE, ADA, Role.MEMBER, STRANGERS);
    club.receive(club.op(user(7), OpType.ADD, STRANGER, Role.MEMBER, Terms.NONE));
    Message message = club.receive(dialog(STRANGER, BEN, "hi", junior.signed().originTs()));
    club.receive(purge);
    club.finish();
    assertThat(club.served(message)).hasSize(1);

    club.receive(
        club.op(ADA, OpType.REMOVE, user(7), Role.MEMBER, Terms.NONE, List.of(purge.key())));
    club.finish();

    assertThat(club.bytesOf(STRANGER)).isZero();
  }

  @Test
  void a_purge_of_a_member_or_in_another_group_takes_nothing() {
    Message message = say(CLEO, ADA);
    Terms terms = Terms.NONE.with(Term.AUTHORS, CLEO);
    club.receive(club.op(BEN, OpType.PURGE, BEN, Role.MEMBER, terms));
    MemberOp own =
        club.receive(RecordFactory.create(BEN, 1, ChatKind.NETWORK, "Mine", club.tick()));
    club.receive(
        MemberOp.of(
            own.chat(),
            BEN,
            OpType.PURGE,
            Role.MEMBER,
            ChatKind.NETWORK,
            Bytes.EMPTY,
            "",
            List.of(own.key()),
            terms,
            signed(BEN, club.tick())));
    club.finish();

    assertThat(club.served(message)).hasSize(1);
  }

  @Test
  void a_purged_record_is_not_served_while_it_waits_for_its_deletion() {
    Message message = say(BEN, CLEO);
    Identity identity = name(BEN);

    club.receive(club.purgeOp(Terms.NONE.with(Term.AUTHORS, BEN)));

    assertThat(club.bytesOf(BEN)).isPositive();
    assertThat(club.served(message, identity)).isEmpty();
    Query.Messages page = new Query.Messages(CLEO, message.chat(), BEN, MessageRange.latest(10));
    assertThat(club.store.answer(page).messages()).isEmpty();
    assertThat(club.store.answer(new Query.IdentityOf(BEN)))
        .isEqualTo(new OptionalReply.Profile(null));
    Conditions needsIt = new Conditions(null, null, List.of(), message.key());
    assertThat(
            club.store.answer(
                new Conditions.Check(identity.key(), CLEO, message.chat(), true, needsIt)))
        .isEqualTo(new Conditions.Changed(List.of(Conditions.Part.RECORD)));
  }

  @Test
  void a_repair_does_not_bring_back_what_old_tables_still_hold() {
    say(BEN, CLEO);
    club.close();
    club.open();
    club.purge(Terms.NONE.with(Term.AUTHORS, BEN));
    club.close();

    assertThat(Store.repair(club.options, true, _ -> {})).isTrue();

    club.open();
    assertThat(club.bytesOf(BEN)).isZero();
  }
}
