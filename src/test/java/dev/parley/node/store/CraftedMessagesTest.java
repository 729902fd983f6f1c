package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.MessageRange;
import dev.parley.node.bus.MessagesPage;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Messages that another node made in order to disturb: validly signed, but crafted.
@Tag("slow")
class CraftedMessagesTest {

  private static final long HLC = Hlc.of(NOW, 0);
  private static final int PAGES = 10;

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Address mallory = user(3);
  private final Hash dialog = Ids.dmChat(alice, bob);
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
  void messages_with_colliding_keys_are_all_kept() {
    List<Message> met = RecordFactory.colliding(alice, bob, HLC);
    met.forEach(store::replica);
    assertThat(store.dialog(alice, bob))
        .extracting(Message::key)
        .containsExactlyInAnyOrder(met.get(0).key(), met.get(1).key());
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void messages_with_colliding_keys_in_one_batch_are_all_kept() {
    List<Message> met = RecordFactory.colliding(alice, bob, HLC);
    store.apply(met, Source.REPLICA);
    assertThat(store.dialog(alice, bob)).hasSize(2);
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void a_replica_message_does_not_overwrite_a_colliding_local_one_in_the_same_batch()
      throws Exception {
    List<Message> met = RecordFactory.colliding(alice, bob, HLC);
    store.writes.apply(met.get(0).withHlc(0), Source.LOCAL);
    store.writes.apply(met.get(1), Source.REPLICA);
    store.writes.write();
    assertThat(store.dialog(alice, bob)).hasSize(2);
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void a_message_with_a_crafted_id_is_known_when_it_comes_again() {
    List<Message> met = RecordFactory.colliding(alice, bob, HLC);
    met.forEach(store::replica);
    assertThat(store.replica(met.get(0)).status()).isEqualTo(Status.KNOWN);
    assertThat(store.replica(met.get(1)).status()).isEqualTo(Status.KNOWN);
  }

  @Test
  void a_message_with_a_crafted_id_is_replaced_by_a_copy_with_a_lower_timestamp() {
    List<Message> met = RecordFactory.colliding(alice, bob, HLC);
    met.forEach(store::replica);
    long lower = Hlc.of(NOW - 1, 0);
    for (Message message : met) {
      assertThat(store.replica(message.withHlc(lower)).status()).isEqualTo(Status.STORED);
    }
    assertThat(store.dialog(alice, bob)).extracting(Message::hlc).containsExactly(lower, lower);
    assertThat(store.verify()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pages_neither_repeat_nor_skip_messages_with_colliding_keys(boolean ascending) {
    List<Message> all = new ArrayList<>(RecordFactory.colliding(alice, bob, HLC));
    all.add(RecordFactory.dialog(bob, alice, "before", NOW).withHlc(HLC - 1));
    all.add(RecordFactory.dialog(bob, alice, "after", NOW).withHlc(HLC + 1));
    all.forEach(store::replica);
    List<Hash> read = new ArrayList<>();
    Bytes cursor = null;
    for (int page = 0; page < PAGES && (page == 0 || cursor != null); page++) {
      MessageRange range =
          new MessageRange(
              ascending ? cursor : null, ascending ? null : cursor, 0, NOW * 2, ascending, 1);
      MessagesPage answer = store.reads.answer(new Query.Messages(alice, dialog, bob, range));
      answer.messages().forEach(message -> read.add(message.key()));
      cursor = answer.next();
    }
    assertThat(read).containsExactlyInAnyOrderElementsOf(all.stream().map(Message::key).toList());
  }

  @Test
  void a_stranger_cannot_put_a_message_into_a_dialog() {
    store.local(RecordFactory.dialog(alice, bob, "ours", NOW));
    store.replica(intruding(HLC + 5));
    assertThat(store.dialog(alice, bob)).extracting(Message::text).containsExactly("ours");
    assertThat(store.inbox(bob))
        .singleElement()
        .returns("ours", conversation -> conversation.last().message().text())
        .returns(1, conversation -> conversation.unread());
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void a_stranger_cannot_keep_a_dialog_out_of_the_inbox() {
    store.replica(intruding(HLC + 5));
    store.replica(RecordFactory.dialog(alice, bob, "earlier", NOW).withHlc(HLC));
    store.replica(RecordFactory.dialog(alice, bob, "later", NOW).withHlc(HLC + 9));
    assertThat(store.inbox(bob)).hasSize(1);
    assertThat(store.inbox(alice)).hasSize(1);
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void many_messages_of_strangers_do_not_hide_a_dialog() {
    store.replica(RecordFactory.dialog(alice, bob, "ours", NOW).withHlc(HLC));
    for (int i = 1; i <= 150; i++) {
      store.replica(intruding(HLC + i));
    }
    assertThat(store.inbox(bob))
        .singleElement()
        .returns("ours", conversation -> conversation.last().message().text());
  }

  @Test
  void a_message_of_another_kind_than_its_group_is_invisible() {
    store.local(RecordFactory.create(alice, 1, ChatKind.CHANNEL, "title", NOW));
    Hash channel = RecordFactory.group(alice, 1, ChatKind.CHANNEL);
    store.replica(
        RecordFactory.toGroup(alice, channel, ChatKind.GROUP, "not a post", NOW).withHlc(HLC + 5));
    assertThat(store.group(alice, channel)).isEmpty();
  }

  /// To a group, it says; but under the id of a dialog.
  private Message intruding(long hlc) {
    return RecordFactory.toGroup(mallory, dialog, ChatKind.GROUP, "psst " + hlc, NOW).withHlc(hlc);
  }
}
