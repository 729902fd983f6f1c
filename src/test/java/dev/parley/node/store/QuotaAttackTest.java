package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static dev.parley.protocol.records.Terms.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.Storage;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.ScriptedGroup;
import dev.parley.node.store.rows.AuthorBytes;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member of a private network tries to fill the disk, with each kind of record.
@Tag("slow")
class QuotaAttackTest {

  private static final long QUOTA = 200_000;

  @TempDir Path directory;

  private final Address root = user(1);
  private final Address mallory = user(2);
  private final Address ben = user(3);
  private TestStore store;
  private ScriptedGroup roster;
  private ScriptedGroup group;

  @BeforeEach
  void open() {
    MemberOp create = RecordFactory.create(root, 1, ChatKind.NETWORK, "Club", NOW);
    store = new TestStore(StoreOptions.at(directory).withNetwork(create.chat()), NOW);
    roster = new ScriptedGroup(store, create);
    roster.accepted(roster.add(root, mallory, Role.MEMBER, NONE));
    roster.accepted(roster.add(root, ben, Role.MEMBER, NONE));
    setQuota(QUOTA);
    group = new ScriptedGroup(store, RecordFactory.create(mallory, 1, ChatKind.GROUP, "Mine", NOW));
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  @Test
  void large_messages_end_at_the_quota_also_within_one_write() {
    List<Message> flood = IntStream.range(0, 10).mapToObj(_ -> text(mallory, 60_000)).toList();
    assertThat(store.apply(flood, Source.LOCAL))
        .extracting(Outcome::refusal)
        .startsWith(null, null, null, Refusal.QUOTA_EXCEEDED)
        .endsWith(Refusal.QUOTA_EXCEEDED);
    assertThat(store.local(flood.getFirst()).status()).isEqualTo(Status.KNOWN);
    assertThat(store.local(text(ben, 60_000)).status()).isEqualTo(Status.STORED);
  }

  @Test
  void what_other_nodes_took_counts_but_is_never_refused() {
    fillQuota(mallory);
    assertThat(store.replica(stamped(text(mallory, 60_000))).status()).isEqualTo(Status.STORED);
    assertThat(store.local(text(mallory, 60_000)).refusal()).isEqualTo(Refusal.QUOTA_EXCEEDED);
  }

  @Test
  void a_text_that_is_encrypted_for_the_largest_group_is_short() {
    fillQuota(mallory);
    int slots = 256 * (20 + 4 + 32 + 16);
    int box = 5 * 1024 + 16;
    assertThat(store.local(text(mallory, 86 + slots + box)).status()).isEqualTo(Status.STORED);
  }

  @Test
  void a_higher_quota_or_none_applies_at_once() {
    fillQuota(mallory);
    setQuota(0);
    assertThat(store.local(text(mallory, 60_000)).status()).isEqualTo(Status.STORED);
  }

  @Test
  void an_admin_has_no_quota_until_she_is_demoted() {
    roster.accepted(roster.add(root, ben, Role.ADMIN, NONE));
    fillQuota(ben);
    assertThat(store.local(text(ben, 60_000)).status()).isEqualTo(Status.STORED);

    roster.accepted(roster.add(root, ben, Role.MEMBER, NONE));

    assertThat(store.local(text(ben, 60_000)).refusal()).isEqualTo(Refusal.QUOTA_EXCEEDED);
  }

  @Test
  void short_texts_go_on_at_a_low_rate() {
    flood(_ -> text(mallory, 1_000));
    store.nowMs += 3_600_000;
    assertThat(store.local(text(mallory, 1_000)).status()).isEqualTo(Status.STORED);
  }

  @Test
  void read_positions_of_made_up_chats_are_limited_but_known_ones_still_move() {
    flood(i -> mark(user(100 + i), 1));
    assertThat(store.local(mark(user(100), 2)).status()).isEqualTo(Status.STORED);
  }

  @Test
  void identities_replace_each_other_and_take_no_more_space() {
    fillQuota(mallory);
    long before = bytesOfAll();
    for (int i = 0; i < 50; i++) {
      Identity identity = Identity.of(Bytes.of(new byte[99]), signed(mallory));
      assertThat(store.local(identity).status()).isEqualTo(Status.STORED);
    }
    assertThat(bytesOfAll() - before).isEqualTo(AuthorBytes.RECORD_BYTES);
  }

  @Test
  void new_groups_are_limited() {
    flood(i ->
        MemberOp.create(
            ChatKind.GROUP, Bytes.of(Keys.slice(user(i).view(), 0, 16)), "", signed(mallory)));
  }

  @Test
  void adding_and_removing_somebody_again_and_again_is_limited() {
    flood(i ->
        group.role(user(100 + i / 2)) == null
            ? group.add(mallory, user(100 + i / 2), Role.MEMBER, NONE)
            : group.remove(mallory, user(100 + i / 2), Role.MEMBER, List.of()));
  }

  @Test
  void a_join_counts_for_the_newcomer_since_each_link_has_a_new_key() {
    ScriptedGroup other =
        new ScriptedGroup(store, RecordFactory.create(ben, 1, ChatKind.GROUP, "", NOW));
    MemberOp link = other.accepted(other.add(ben, user(9), Role.INVITATION, NONE));
    flood(_ -> text(mallory, 1));
    assertThat(store.local(other.join(link, mallory)).refusal())
        .isEqualTo(Refusal.TOO_FAST_ABOVE_QUOTA);
  }

  @Test
  void removals_revocations_and_leaves_go_on() {
    group.accepted(group.add(mallory, ben, Role.MEMBER, NONE));
    group.accepted(group.add(mallory, user(9), Role.INVITATION, NONE));
    flood(_ -> text(mallory, 1));
    group.accepted(group.remove(mallory, ben, Role.MEMBER, List.of()));
    group.accepted(group.remove(mallory, user(9), Role.INVITATION, List.of()));
    group.accepted(group.remove(mallory, mallory, Role.MEMBER, List.of()));
    roster.accepted(roster.remove(mallory, mallory, Role.MEMBER, List.of()));
  }

  @Test
  void admins_see_who_stores_how_much_by_standing() {
    fillQuota(mallory);
    store.replica(stamped(text(user(50), 1_488)));
    store.replica(stamped(text(user(51), 488)));
    store.local(text(ben, 88));
    roster.accepted(roster.add(root, user(9), Role.NODE, NONE));
    // Only a peer can give a key a second role.
    roster.replica(roster.add(root, user(9), Role.INVITATION, NONE));
    store.replica(stamped(text(user(9), 188)));
    roster.accepted(roster.remove(root, ben, Role.MEMBER, List.of()));

    roster.accepted(
        roster.join(roster.accepted(roster.add(root, user(8), Role.INVITATION, NONE)), user(7)));

    Storage all = largest(1, null);
    assertThat(all.total()).isEqualTo(bytesOfAll());
    assertThat(all.strangers()).isEqualTo(3_000);
    assertThat(all.authors()).singleElement().returns(mallory, Storage.Author::address);
    assertThat(largest(1, RosterStatus.STRANGER).authors())
        .containsExactly(new Storage.Author(user(50), 2_000, RosterStatus.STRANGER));
    assertThat(largest(9, RosterStatus.FORMER).authors())
        .containsExactly(new Storage.Author(ben, 600, RosterStatus.FORMER));
    assertThat(largest(9, RosterStatus.NODE).authors())
        .containsExactly(new Storage.Author(user(9), 700, RosterStatus.NODE));
  }

  /// Uses up the quota and all but 20 kB of a day's bytes, then sends until a record is refused.
  private void flood(IntFunction<SignedRecord> records) {
    fillQuota(mallory);
    store.apply(IntStream.range(0, 40).mapToObj(_ -> text(mallory, 24_000)).toList(), Source.LOCAL);
    int stored = 0;
    Refusal refusal;
    while ((refusal = store.local(records.apply(stored)).refusal()) == null && stored < 100) {
      stored++;
    }
    assertThat(refusal).isEqualTo(Refusal.TOO_FAST_ABOVE_QUOTA);
    assertThat(stored).isGreaterThan(10);
  }

  private void setQuota(long bytes) {
    Terms terms = NONE.with(Term.QUOTA, bytes);
    roster.accepted(roster.op(root, OpType.CONFIGURE, root, Role.MEMBER, terms, roster.heads()));
  }

  private void fillQuota(Address author) {
    for (int i = 0; i < 4; i++) {
      store.replica(stamped(text(author, 60_000)));
    }
  }

  private Storage largest(int limit, RosterStatus only) {
    return store.reads.answer(new Query.LargestAuthors(limit, only));
  }

  private long bytesOfAll() {
    return new AuthorBytes(store.database).total();
  }

  private Message text(Address author, int length) {
    return RecordFactory.dialog(author, root, "x".repeat(length), ++store.nowMs);
  }

  private ReadMark mark(Address peer, long position) {
    return ReadMark.of(Ids.dmChat(mallory, peer), position, signed(mallory));
  }

  private Signed signed(Address author) {
    return RecordFactory.signed(author, ++store.nowMs);
  }

  private Message stamped(Message message) {
    return message.withHlc(Hlc.of(store.nowMs, 0));
  }
}
