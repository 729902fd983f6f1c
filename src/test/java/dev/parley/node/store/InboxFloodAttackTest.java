package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Conversation;
import dev.parley.node.bus.ConversationsPage;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.inbox.InboxKeys;
import dev.parley.node.store.read.StoreReads;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.RecentMessagesCache;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/// Strangers who try to hide a user's conversations, or to make the inbox expensive.
@Tag("slow")
class InboxFloodAttackTest {

  private static final int CHUNK = 5_000;

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Address carol = user(3);
  private final Address mallory = user(4);
  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void thousands_of_groups_do_not_keep_a_new_one_out() {
    addToGroups(0, 4_100);
    store.nowMs += 600_000;
    Hash group = RecordFactory.group(bob, 1);
    store.local(RecordFactory.create(bob, 1, ChatKind.GROUP, "friends", store.nowMs));
    store.local(add(bob, group, alice));
    assertThat(page(alice, InboxFilter.ALL, 50, null).conversations().getFirst())
        .returns(group, Conversation::chat)
        .returns(false, Conversation::accepted);
    assertThat(list(alice, InboxFilter.ALL, 500)).hasSize(4_101).doesNotHaveDuplicates();
  }

  @Test
  void fifteen_thousand_strangers_in_an_hour_push_no_friend_out() {
    store.local(RecordFactory.dialog(alice, bob, "hi", NOW));
    store.local(RecordFactory.dialog(carol, alice, "hi", NOW));
    store.local(RecordFactory.dialog(alice, carol, "hi", NOW));
    strangers(15_000);
    store.local(RecordFactory.dialog(bob, alice, "where are you?", store.nowMs));
    assertThat(page(alice, InboxFilter.ALL, 10, null).conversations().getFirst())
        .returns(bob, Conversation::peer)
        .returns(1, Conversation::unread);
    assertThat(list(alice, InboxFilter.ACCEPTED, 500))
        .containsExactly(Ids.dmChat(alice, bob), Ids.dmChat(alice, carol));
    List<Hash> all = list(alice, InboxFilter.ALL, 500);
    assertThat(new HashSet<>(all)).hasSameSizeAs(all).hasSize(15_002);
  }

  @Test
  void a_user_lists_all_12000_dialogs_while_replies_arrive() {
    apply(12_000, i -> RecordFactory.dialog(alice, user(100 + i), "news", NOW));
    List<Hash> listed = new ArrayList<>();
    Bytes after = null;
    do {
      ConversationsPage page = page(alice, InboxFilter.ALL, 500, after);
      page.conversations().forEach(line -> listed.add(line.chat()));
      after = page.next();
      store.nowMs += 60_000;
      store.local(RecordFactory.dialog(user(100), alice, "thanks", store.nowMs));
      store.local(
          RecordFactory.dialog(user(200_000 + listed.size()), alice, "hello?", store.nowMs));
    } while (after != null);
    Set<Hash> distinct = new HashSet<>(listed);
    assertThat(distinct).hasSameSizeAs(listed);
    for (int i = 1; i < 12_000; i++) {
      assertThat(distinct.contains(Ids.dmChat(alice, user(100 + i)))).isTrue();
    }
  }

  @Test
  void a_user_lists_all_5000_groups_while_leaving_some() {
    addToGroups(0, 5_000);
    List<Hash> listed = new ArrayList<>();
    Bytes after = null;
    do {
      ConversationsPage page = page(mallory, InboxFilter.ALL, 500, after);
      page.conversations().forEach(line -> listed.add(line.chat()));
      after = page.next();
      Hash seen = listed.getLast();
      store.local(
          RecordFactory.op(
              mallory, seen, OpType.REMOVE, mallory, Role.MEMBER, ChatKind.GROUP, NOW));
    } while (after != null);
    assertThat(new HashSet<>(listed)).hasSameSizeAs(listed).hasSize(5_000);
  }

  @Test
  void a_page_costs_the_same_with_ten_strangers_and_with_a_hundred_thousand() {
    store.local(RecordFactory.dialog(alice, bob, "hi", NOW));
    strangers(10);
    long few = comparedKeys(alice, 10);
    strangers(1_000);
    for (int i = 0; i < 100_000; i++) {
      byte[] row = InboxKeys.row(alice, InboxKeys.REQUESTS, Hlc.of(NOW - 1, 0), hash(i));
      store.damage(Column.USER_INBOX, row, mallory.view());
    }
    assertThat(comparedKeys(alice, 10)).isLessThan(3 * few);
  }

  @Test
  void control_messages_do_not_make_a_page_more_expensive() {
    int chats = 40;
    apply(
        chats * 1_000,
        i ->
            Message.dialog(
                alice,
                7,
                "",
                Bytes.of(new byte[] {1}),
                RecordFactory.signed(user(100 + i % chats), NOW + i / chats)));
    assertThat(passedKeys(alice, chats)).isLessThan(chats * 1_000 / 2);
    assertThat(store.inbox(alice)).hasSize(chats).allMatch(line -> line.unread() == 0);
  }

  @Test
  void a_page_does_not_hold_long_messages() {
    store.local(RecordFactory.dialog(mallory, alice, "ä".repeat(30_000), NOW));
    assertThat(store.inbox(alice).getFirst().last().message()).isNull();
  }

  @Test
  void messages_of_strangers_do_not_hide_what_a_member_wrote() {
    Hash group = RecordFactory.group(bob, 1);
    store.local(RecordFactory.create(bob, 1, ChatKind.GROUP, "friends", NOW));
    store.local(add(bob, group, alice));
    store.local(RecordFactory.toGroup(bob, group, ChatKind.GROUP, "hello", NOW));
    apply(
        1_000,
        i ->
            RecordFactory.toGroup(mallory, group, ChatKind.GROUP, "junk " + i, NOW)
                .withHlc(Hlc.of(NOW + 5_000, i)));
    assertThat(store.inbox(alice))
        .singleElement()
        .returns(1, Conversation::unread)
        .returns("hello", line -> line.last().message().text());
    assertThat(store.inbox(bob))
        .singleElement()
        .returns("hello", line -> line.last().message().text());
  }

  @Test
  void leaving_a_group_does_not_count_as_accepting_it() {
    Hash group = RecordFactory.group(mallory, 1);
    store.local(RecordFactory.create(mallory, 1, ChatKind.GROUP, "buy", NOW));
    for (int i = 0; i < 20; i++) {
      store.nowMs += 400_000;
      store.local(add(mallory, group, alice));
      assertThat(list(alice, InboxFilter.REQUESTS, 10)).containsExactly(group);
      store.nowMs += 400_000;
      store.local(
          RecordFactory.op(
              alice, group, OpType.REMOVE, alice, Role.MEMBER, ChatKind.GROUP, store.nowMs));
      assertThat(store.inbox(alice)).isEmpty();
    }
    assertThat(store.verify()).isEmpty();
  }

  private void strangers(int count) {
    int first = 1_000 + (int) store.counts.of(Domain.MESSAGES);
    apply(count, i -> RecordFactory.dialog(user(first + i), alice, "buy", store.nowMs));
  }

  private static Hash hash(int number) {
    return Hash.of(ByteBuffer.allocate(Hash.LENGTH).putInt(number).array());
  }

  private void addToGroups(int from, int to) {
    List<SignedRecord> ops = new ArrayList<>();
    for (int i = from; i < to; i++) {
      Bytes nonce = Bytes.of(ByteBuffer.allocate(16).putInt(i).array());
      Hash chat = Ids.groupChat(mallory, ChatKind.GROUP, nonce);
      ops.add(MemberOp.create(ChatKind.GROUP, nonce, "buy", RecordFactory.signed(mallory, NOW)));
      ops.add(add(mallory, chat, alice));
    }
    store.apply(ops, Source.LOCAL);
  }

  private MemberOp add(Address admin, Hash group, Address target) {
    return RecordFactory.op(
        admin, group, OpType.ADD, target, Role.MEMBER, ChatKind.GROUP, store.nowMs);
  }

  private void apply(int count, IntFunction<SignedRecord> record) {
    for (int from = 0; from < count; from += CHUNK) {
      List<SignedRecord> chunk = new ArrayList<>();
      for (int i = from; i < Math.min(count, from + CHUNK); i++) {
        SignedRecord next = record.apply(i);
        chunk.add(next.hlc() == 0 ? next.withHlc(store.clock.tick()) : next);
      }
      store.apply(chunk, Source.REPLICA);
    }
  }

  private long comparedKeys(Address user, int limit) {
    return counted(user, limit, PerfContext::getUserKeyComparisonCount);
  }

  private long passedKeys(Address user, int limit) {
    return counted(user, limit, PerfContext::getInternalKeySkippedCount);
  }

  /// What RocksDB counts while the first page is read.
  private long counted(Address user, int limit, ToLongFunction<PerfContext> counter) {
    RocksDB rocks = store.database.rocks();
    StoreReads uncached = store.readsWith(new RecentMessagesCache());
    try {
      rocks.setPerfLevel(PerfLevel.ENABLE_COUNT);
      rocks.getPerfContext().reset();
      uncached.answer(new Query.Conversations(user, InboxFilter.ALL, limit, null));
      return counter.applyAsLong(rocks.getPerfContext());
    } finally {
      rocks.setPerfLevel(PerfLevel.DISABLE);
    }
  }

  private List<Hash> list(Address user, InboxFilter only, int limit) {
    List<Hash> chats = new ArrayList<>();
    Bytes after = null;
    do {
      ConversationsPage page = page(user, only, limit, after);
      page.conversations().forEach(line -> chats.add(line.chat()));
      after = page.next();
    } while (after != null);
    return chats;
  }

  private ConversationsPage page(Address user, InboxFilter only, int limit, Bytes after) {
    return store.reads.answer(new Query.Conversations(user, only, limit, after));
  }
}
