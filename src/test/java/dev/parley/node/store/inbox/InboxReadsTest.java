package dev.parley.node.store.inbox;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Conversation;
import dev.parley.node.bus.ConversationsPage;
import dev.parley.node.bus.Preview;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.History;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class InboxReadsTest {

  /// What an inbox says of a chat, with the id of its last message.
  private record Line(
      long place,
      Hash chat,
      ChatKind kind,
      Address peer,
      String title,
      boolean everAccepted,
      boolean accepted,
      Hash last,
      int unread,
      long position,
      long peerPosition) {}

  private static final Comparator<Line> ORDER =
      Comparator.comparingLong(Line::place).reversed().thenComparing(Line::chat);

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void pages_of_every_size_match_the_reference_model(long seed) {
    History history = new History(seed, (int) (60 + seed * 60));
    List<List<Line>> expected = expected(history);
    deliver(history, seed);
    for (int number = 0; number < History.USERS; number++) {
      for (int limit : new int[] {1, 2, 3, 100}) {
        for (InboxFilter only : InboxFilter.values()) {
          assertThat(read(user(number), only, limit))
              .as("user %d by %d: %s", number, limit, only)
              .containsExactlyElementsOf(
                  expected.get(number).stream().filter(line -> isAsked(line, only)).toList());
        }
      }
    }
    assertThat(store.verify()).isEmpty();
  }

  private static boolean isAsked(Line line, InboxFilter only) {
    return only == InboxFilter.ALL || line.everAccepted() == (only == InboxFilter.ACCEPTED);
  }

  @Test
  void an_empty_inbox_is_an_empty_page() {
    assertThat(page(alice, 10, null)).isEqualTo(new ConversationsPage(List.of(), null));
  }

  @Test
  void a_dialog_with_oneself_is_one_conversation() {
    store.local(RecordFactory.dialog(alice, alice, "note", NOW));
    assertThat(store.inbox(alice))
        .singleElement()
        .returns(alice, Conversation::peer)
        .returns(0, Conversation::unread);
  }

  @Test
  void requests_that_are_minutes_apart_are_sorted_within_their_page() {
    for (int number = 3; number < 20; number++) {
      store.nowMs += 10_000;
      store.local(RecordFactory.dialog(user(number), alice, "hi", store.nowMs));
    }
    assertThat(store.inbox(alice)).extracting(line -> -line.last().hlc()).isSorted().hasSize(17);
  }

  @Test
  void a_thousand_unread_messages_are_counted_and_one_more_is_capped() {
    send(bob, alice, 1_000);
    assertUnread(alice, 1_000, false);
    store.local(RecordFactory.dialog(bob, alice, "one more", NOW));
    assertUnread(alice, 1_000, true);
  }

  @Test
  void own_messages_never_count_as_unread() {
    store.local(RecordFactory.dialog(bob, alice, "hello?", NOW));
    send(alice, bob, 5_000);
    assertThat(store.inbox(alice)).singleElement().returns(1, Conversation::unread);
    // It stopped counting after some thousand rows, so it cannot promise that this is all.
    assertUnread(alice, 1, true);
  }

  @Test
  void a_thousand_responses_leave_the_line_of_a_channel_as_it_is() {
    Hash channel = RecordFactory.group(bob, 1, ChatKind.CHANNEL);
    store.local(RecordFactory.createWithResponses(bob, 1, NOW));
    for (Address member : List.of(alice, user(3))) {
      store.local(
          RecordFactory.op(bob, channel, OpType.ADD, member, Role.MEMBER, ChatKind.CHANNEL, NOW));
    }
    store.local(RecordFactory.toGroup(bob, channel, ChatKind.CHANNEL, "news", NOW));
    Line before = line(store.inbox(alice).getFirst(), alice);
    List<Message> responses = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      responses.add(
          RecordFactory.toGroup(user(3), channel, ChatKind.CHANNEL, "x".repeat(500) + i, NOW));
    }

    assertThat(store.apply(responses, Source.LOCAL)).allMatch(one -> one.refusal() == null);

    assertThat(line(store.inbox(alice).getFirst(), alice)).isEqualTo(before);
    assertUnread(alice, 1, false);
  }

  @Test
  void messages_from_before_a_user_joined_are_not_unread() {
    Hash group = RecordFactory.group(bob, 1);
    store.local(RecordFactory.create(bob, 1, ChatKind.GROUP, "Crew", NOW));
    store.local(RecordFactory.toGroup(bob, group, ChatKind.GROUP, "before", NOW));
    store.local(RecordFactory.op(bob, group, OpType.ADD, alice, Role.MEMBER, ChatKind.GROUP, NOW));
    assertUnread(alice, 0, false);

    store.local(RecordFactory.toGroup(bob, group, ChatKind.GROUP, "welcome", NOW));
    assertUnread(alice, 1, false);
  }

  @Test
  void a_page_from_the_maximum_time_is_the_first_page() {
    send(bob, alice, 1);
    byte[] cursor = new byte[ConversationsPage.CURSOR_LENGTH];
    java.util.Arrays.fill(cursor, (byte) -1);
    assertThat(page(alice, 10, Bytes.of(cursor)).conversations()).hasSize(1);
    assertThat(page(alice, 10, Bytes.of(new byte[cursor.length])).conversations()).isEmpty();
  }

  private void send(Address from, Address to, int count) {
    List<Message> messages = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      messages.add(RecordFactory.dialog(from, to, "message " + i, NOW));
    }
    store.apply(messages, Source.LOCAL);
  }

  private void assertUnread(Address user, int unread, boolean capped) {
    assertThat(store.inbox(user))
        .singleElement()
        .returns(unread, Conversation::unread)
        .returns(capped, Conversation::unreadCapped);
  }

  private void deliver(History history, long seed) {
    Random random = new Random(seed);
    List<SignedRecord> shuffled = new ArrayList<>(history.records);
    Collections.shuffle(shuffled, random);
    for (int from = 0; from < shuffled.size(); ) {
      int to = Math.min(shuffled.size(), from + 1 + random.nextInt(20));
      store.apply(shuffled.subList(from, to), Source.REPLICA);
      from = to;
    }
  }

  private List<Line> read(Address user, InboxFilter only, int limit) {
    List<Line> lines = new ArrayList<>();
    Bytes after = null;
    do {
      ConversationsPage page =
          store.reads.answer(new Query.Conversations(user, only, limit, after));
      assertThat(page.conversations()).hasSizeLessThanOrEqualTo(limit);
      List<Line> onPage = page.conversations().stream().map(row -> line(row, user)).toList();
      assertThat(onPage).isSortedAccordingTo(Comparator.comparingLong(Line::place).reversed());
      lines.addAll(onPage.stream().sorted(ORDER).toList());
      after = page.next();
    } while (after != null);
    return lines;
  }

  private ConversationsPage page(Address user, int limit, Bytes after) {
    return store.reads.answer(new Query.Conversations(user, InboxFilter.ALL, limit, after));
  }

  private Line line(Conversation row, Address user) {
    Preview last = row.last();
    long activity = last == null ? 0 : last.hlc();
    long since = 0;
    if (row.kind() != ChatKind.DM) {
      since = new GroupRows(store.database).member(row.chat(), user).since();
    }
    boolean everAccepted = new InboxChats(store.database).isAccepted(user, row.chat());
    return new Line(
        place(everAccepted, activity, since),
        row.chat(),
        row.kind(),
        row.peer(),
        row.title(),
        everAccepted,
        row.accepted(),
        last == null ? null : last.message().key(),
        row.unread(),
        row.readPosition(),
        row.peerRead() == null ? 0 : row.peerRead().position());
  }

  /// Requests move at most every ten minutes, and those of groups not at all.
  private static long place(boolean accepted, long activity, long since) {
    long request = Hlc.physicalMs(since == 0 ? activity : since) / 600_000 * 600_000;
    return accepted ? Math.max(activity, since) : Hlc.of(request, 0);
  }

  private static List<List<Line>> expected(History history) {
    List<List<Line>> inboxes = new ArrayList<>();
    for (int number = 0; number < History.USERS; number++) {
      Address user = user(number);
      List<Line> lines = new ArrayList<>();
      for (int other = 0; other < History.USERS; other++) {
        Hash chat = Ids.dmChat(user, user(other));
        List<Message> messages = history.visible(chat, ChatKind.DM);
        if (!messages.isEmpty()) {
          lines.add(expected(history, user, chat, ChatKind.DM, user(other), "", messages, 0));
        }
      }
      for (int group = 0; group < History.GROUPS; group++) {
        Hash chat = History.group(group);
        GroupState state = history.state(chat);
        Membership member = state.membership(user);
        if (member.isMember()) {
          ChatKind kind = state.group().kind();
          List<Message> messages = history.withoutResponses(chat, kind);
          String title = state.group().title();
          lines.add(expected(history, user, chat, kind, null, title, messages, member.since()));
        }
      }
      lines.sort(ORDER);
      inboxes.add(lines);
    }
    return inboxes;
  }

  private static Line expected(
      History history,
      Address user,
      Hash chat,
      ChatKind kind,
      Address peer,
      String title,
      List<Message> messages,
      long since) {
    long position = history.position(user, chat);
    Message last = messages.isEmpty() ? null : messages.getLast();
    long unread =
        messages.stream()
            .filter(message -> message.hlc() > position && message.type() == 0)
            .filter(message -> message.hlc() >= since && !message.author().equals(user))
            .count();
    boolean everAccepted = history.accepted(user, chat);
    Membership member = peer == null ? history.state(chat).membership(user) : Membership.NONE;
    boolean isAddedAgain = member.removedAt() != 0 && !user.equals(member.inviter());
    boolean accepted =
        everAccepted && (!isAddedAgain || position >= Math.max(since, member.removedAt()));
    long place = place(everAccepted, last == null ? 0 : last.hlc(), since);
    Hash lastKey = last == null ? null : last.key();
    long peerPosition = peer == null ? 0 : history.position(peer, chat);
    return new Line(
        place,
        chat,
        kind,
        peer,
        title,
        everAccepted,
        accepted,
        lastKey,
        (int) unread,
        position,
        peerPosition);
  }
}
