package dev.parley.store;

import static dev.parley.store.Records.NOW;
import static dev.parley.store.Records.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.bus.MessageRange;
import dev.parley.bus.MessagesPage;
import dev.parley.bus.Query;
import dev.parley.bus.Submission.Source;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Message;
import dev.parley.store.events.TestFeed;
import dev.parley.store.events.TestStream;
import dev.parley.store.rows.MerkleTrees;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** Parts of files are stored and synced as all messages are, and listed only when asked for. */
class FilePartsTest {

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory.resolve("store"));
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    assertThat(store.roots(store.trees))
        .isEqualTo(store.roots(MerkleTrees.compute(store.database, records -> {})));
    store.close();
  }

  private Message part(int index) {
    Bytes content = Bytes.of(new byte[] {(byte) index});
    return Message.dialog(bob, Message.PART, "", content, Records.signed(alice, NOW + index));
  }

  private List<Message> parts(Hash chat, Address peer) {
    MessageRange range = new MessageRange(null, null, 0, NOW * 2, true, 500, true);
    return ((MessagesPage) store.reads.answer(new Query.Messages(alice, chat, peer, range)))
        .messages();
  }

  @Test
  void parts_appear_only_in_the_list_of_parts() {
    store.local(Records.dialog(alice, bob, "before", NOW));
    List<Message> sent = List.of(part(1), part(2), part(3));
    store.apply(sent, Source.LOCAL);
    assertThat(store.dialog(alice, bob)).extracting(Message::text).containsExactly("before");
    assertThat(parts(Ids.dmChat(alice, bob), bob))
        .extracting(Message::key)
        .containsExactlyElementsOf(sent.stream().map(Message::key).toList());
    assertThat(store.inbox(bob))
        .singleElement()
        .returns("before", line -> line.last().message().text())
        .returns(1, line -> line.unread());
  }

  @Test
  void a_dialog_with_only_parts_is_not_in_the_inbox_until_it_has_a_message() {
    store.local(part(1));
    assertThat(store.inbox(alice)).isEmpty();
    assertThat(store.inbox(bob)).isEmpty();
    store.local(Records.dialog(alice, bob, "here it is", NOW + 2));
    assertThat(store.inbox(alice)).singleElement().returns(true, line -> line.accepted());
    assertThat(store.inbox(bob)).singleElement().returns(false, line -> line.accepted());
  }

  @Test
  void parts_cause_no_events() {
    TestFeed feed = new TestFeed(store);
    TestStream stream = feed.open(bob);
    store.local(part(1));
    Message message = Records.dialog(alice, bob, "here it is", NOW + 2);
    store.local(message);
    feed.advance();
    assertThat(stream.keys()).containsExactly(message.key());
  }

  @Test
  void members_read_the_parts_of_a_group_and_those_of_strangers_are_left_out() {
    Hash group = Records.group(alice, 1);
    store.local(Records.create(alice, 1, ChatKind.GROUP, "title", NOW));
    List<Message> sent = new ArrayList<>();
    for (Address author : List.of(alice, bob)) {
      sent.add(
          Message.group(
                  group,
                  ChatKind.GROUP,
                  Message.PART,
                  "",
                  Bytes.of(new byte[1]),
                  Records.signed(author, NOW))
              .stamped(store.clock.tick()));
    }
    store.apply(sent, Source.REPLICA);
    assertThat(parts(group, null)).extracting(Message::author).containsExactly(alice);
    assertThat(store.group(alice, group)).isEmpty();
  }

  @Test
  void an_earlier_copy_replaces_a_part() {
    Message part = part(1);
    store.replica(part.stamped(store.clock.tick()));
    long earlier = store.clock.tick();
    store.replica(part(2).stamped(store.clock.tick()));
    store.replica(part(2).stamped(earlier));
    assertThat(parts(Ids.dmChat(alice, bob), bob)).hasSize(2);
    assertThat(store.inbox(bob)).isEmpty();
  }

  @Test
  void parts_expire_with_the_messages_of_their_day() throws RocksDBException {
    store.apply(List.of(part(1), part(2)), Source.LOCAL);
    store.local(Records.dialog(alice, bob, "here it is", NOW + 3));
    store.nowMs += Duration.ofDays(40).toMillis();
    assertThat(store.writes.expire(100)).isEqualTo(3);
    assertThat(parts(Ids.dmChat(alice, bob), bob)).isEmpty();
    assertThat(store.trees.of(Domain.MESSAGES).count()).isZero();
  }
}
