package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Submission.Source;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class GroupSendCostTest {

  /// The message, its id, its place in time, its arrival, its entry in the journal, and the bytes
  /// of its author and of all.
  private static final long ROWS_OF_A_MESSAGE = 7;

  /// The author moves in the list of the largest authors now and then.
  private static final long ROWS_OF_A_RANK = 2;

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Hash group = RecordFactory.group(alice, 1);

  @ParameterizedTest
  @ValueSource(ints = {10, 100, 10_000})
  void a_send_writes_few_rows_however_many_members_there_are(int members) {
    try (TestStore store = new TestStore(directory)) {
      fill(store, members);
      long before = store.database.rocks().getLatestSequenceNumber();
      assertThat(
              store.local(RecordFactory.toGroup(alice, group, ChatKind.GROUP, "hi", NOW)).status())
          .isEqualTo(Status.STORED);
      long written = store.database.rocks().getLatestSequenceNumber() - before;
      assertThat(written).isIn(ROWS_OF_A_MESSAGE, ROWS_OF_A_MESSAGE + ROWS_OF_A_RANK);
      assertThat(store.inbox(member(members))).singleElement().returns(1, row -> row.unread());
    }
  }

  @Test
  void a_message_of_a_busy_dialog_writes_few_rows_too() {
    try (TestStore store = new TestStore(directory)) {
      store.local(RecordFactory.dialog(alice, user(2), "first", NOW));
      long before = store.database.rocks().getLatestSequenceNumber();
      store.local(RecordFactory.dialog(alice, user(2), "second", NOW));
      long written = store.database.rocks().getLatestSequenceNumber() - before;
      assertThat(written).isIn(ROWS_OF_A_MESSAGE, ROWS_OF_A_MESSAGE + ROWS_OF_A_RANK);
    }
  }

  private void fill(TestStore store, int members) {
    List<SignedRecord> ops = new ArrayList<>();
    ops.add(
        RecordFactory.create(alice, 1, ChatKind.GROUP, "title", NOW).withHlc(Hlc.of(NOW - 100, 0)));
    for (int i = 1; i <= members; i++) {
      ops.add(
          RecordFactory.op(alice, group, OpType.ADD, member(i), Role.MEMBER, ChatKind.GROUP, NOW)
              .withHlc(Hlc.of(NOW - 50, i)));
    }
    store.apply(ops, Source.REPLICA);
  }

  private static Address member(int number) {
    return user(1_000 + number);
  }
}
