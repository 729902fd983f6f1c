package dev.parley.store;

import static dev.parley.store.Records.NOW;
import static dev.parley.store.Records.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.bus.Submission.Source;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Message;
import dev.parley.protocol.Signed;
import dev.parley.protocol.SignedRecord;
import dev.parley.protocol.sync.Fingerprint;
import dev.parley.store.events.TestFeed;
import dev.parley.store.events.TestStream;
import dev.parley.store.inbox.InboxRows;
import dev.parley.store.rows.Batch;
import dev.parley.store.rows.Column;
import dev.parley.store.rows.MessageKeys;
import dev.parley.store.rows.MessageValue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** No type of message has a meaning for the store, also not in a database of format 8. */
class MessageTypesTest {

  private static final Bytes CONTROL = Bytes.of(new byte[] {1});
  private static final long HOUR_MS = 3_600_000;

  @TempDir Path directory;

  private final Address ada = user(1);
  private final Address ben = user(2);
  private final MemberOp create = Records.create(ada, 1, ChatKind.GROUP, "Crew", NOW);

  @Test
  void all_256_types_are_listed_previewed_and_delivered_alike() {
    try (TestStore store = new TestStore(directory)) {
      store.local(create);
      TestFeed feed = new TestFeed(store);
      TestStream stream = feed.open(ada);
      List<Hash> sent = new ArrayList<>();
      for (int type = 0; type < 256; type++) {
        Signed signed = Records.signed(ada, ++store.nowMs);
        Message direct = Message.dialog(ben, type, "", CONTROL, signed);
        Message toAll = Message.group(create.chat(), ChatKind.GROUP, type, "", CONTROL, signed);
        store.apply(List.of(direct, toAll), Source.LOCAL);
        sent.addAll(List.of(direct.key(), toAll.key()));
        feed.advance();

        assertThat(store.inbox(ada))
            .extracting(line -> line.last().message().type())
            .containsExactly(type, type);
      }

      List<Integer> newestFirst = IntStream.range(0, 256).mapToObj(i -> 255 - i).toList();
      assertThat(store.dialog(ben, ada)).extracting(Message::type).isEqualTo(newestFirst);
      assertThat(store.group(ada, create.chat())).extracting(Message::type).isEqualTo(newestFirst);
      assertThat(stream.keys()).isEqualTo(sent);
    }
  }

  @Test
  void the_upgrade_makes_the_hidden_messages_of_format_8_ordinary() throws RocksDBException {
    List<SignedRecord> listed =
        List.of(
            create.stamped(Hlc.of(NOW, 0)),
            dialog(ada, ben, 0, 5),
            dialog(ben, ada, 0, 4),
            dialog(ada, user(3), 0, 1));
    Signed signed = Records.signed(ada, NOW, Hlc.of(NOW, 1));
    List<Message> hidden =
        List.of(
            dialog(ada, ben, 4, 3),
            dialog(ben, ada, 4, 2),
            dialog(ada, user(3), 4, 2),
            dialog(ada, user(4), 4, 1),
            dialog(ada, ada, 4, 1),
            Message.group(create.chat(), ChatKind.GROUP, 4, "", CONTROL, signed));
    try (TestStore old = new TestStore(directory.resolve("old"))) {
      old.apply(listed, Source.REPLICA);
      writeAsFormat8(old, hidden);
    }

    try (TestStore upgraded = new TestStore(directory.resolve("old"));
        TestStore wanted = new TestStore(directory.resolve("new"))) {
      wanted.apply(listed, Source.REPLICA);
      wanted.apply(hidden, Source.REPLICA);
      assertThat(upgraded.dump()).isEqualTo(wanted.dump());
      assertThat(upgraded.roots(upgraded.trees)).isEqualTo(wanted.roots(wanted.trees));
      assertThat(upgraded.verify()).isEmpty();
    }
  }

  private static void writeAsFormat8(TestStore store, List<Message> hidden)
      throws RocksDBException {
    try (Batch batch = new Batch(store.database, store.index, store.recentMessages)) {
      InboxRows inbox = new InboxRows(store.database, batch);
      for (Message message : hidden) {
        byte[] place = MessageKeys.place(message);
        place[0] += 2;
        inbox.accept(message);
        byte[] key = MessageKeys.message(place, message.hlc(), message.key());
        batch.put(Column.MESSAGES, key, MessageValue.encode(message));
        batch.index(message, place, Fingerprint.of(message));
        batch.write();
      }
    }
    byte[] trees = {(byte) 0xfe};
    byte[] header = store.database.get(Column.DIGESTS, trees);
    store.damage(Column.DIGESTS, trees, Arrays.copyOf(header, header.length - Long.BYTES));
    store.database.metadata("format".getBytes(StandardCharsets.US_ASCII), new byte[] {0, 0, 0, 8});
  }

  private static Message dialog(Address from, Address to, int type, int hoursAgo) {
    long ts = NOW - hoursAgo * HOUR_MS;
    return Message.dialog(to, type, "", CONTROL, Records.signed(from, ts, Hlc.of(ts, 0)));
  }
}
