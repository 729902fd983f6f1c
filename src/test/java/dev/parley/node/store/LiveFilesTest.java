package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.fileId;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.FilesChanged;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.events.TestFeed;
import dev.parley.node.store.events.TestStream;
import dev.parley.node.store.group.ScriptedGroup;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/// Which files are live, who may read them, and when the store says that they have changed.
@Tag("slow")
class LiveFilesTest {

  @TempDir Path directory;

  private final Address ada = user(1);
  private final Address ben = user(2);
  private final Address cleo = user(3);
  private final List<FilesChanged> changes = new ArrayList<>();
  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory.resolve("db"));
    store.writes.onFilesChanged(changes::add);
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  @Test
  void a_file_of_a_dialog_is_for_its_two_users_and_is_no_conversation() {
    TestFeed feed = new TestFeed(store);
    TestStream stream = feed.open(ben);
    FileRecord file = file(ada, 1, 5_000);
    LiveFile live = new LiveFile(file.ref(), 5_000, RecordFactory.node(0), store.local(file).hlc());
    feed.advance();

    assertThat(Stream.of(null, ada, ben, cleo).map(reader -> store.file(file.ref(), reader)))
        .containsExactly(live, live, live, null);
    assertThat(changes).containsExactly(new FilesChanged(List.of(file.ref())));
    assertThat(store.inbox(ben)).isEmpty();
    assertThat(stream.keys()).isEmpty();
  }

  @Test
  void a_withdrawn_file_stays_withdrawn() {
    FileRecord file = file(ada, 1, 5_000);
    store.local(file);
    store.local(file(ada, 1, 0));

    assertThat(store.local(file).refusal()).isEqualTo(Refusal.FILE_EXISTS);
    assertThat(store.local(file(ada, 1, 5_000)).refusal()).isEqualTo(Refusal.FILE_EXISTS);
    assertThat(store.replica(stamped(file(ada, 1, 5_000))).status()).isEqualTo(Status.STORED);
    assertThat(store.file(file.ref(), null)).isNull();
  }

  @Test
  void a_file_of_a_group_is_live_once_the_op_arrives_that_lets_its_author_write() {
    ScriptedGroup group = group(ChatKind.GROUP);
    FileRecord file = inGroup(ben, group, 5_000);
    assertThat(store.local(file).refusal()).isEqualTo(Refusal.NOT_MEMBER);
    store.replica(stamped(file));
    assertThat(store.file(file.ref(), null)).isNull();
    changes.clear();

    group.accepted(group.add(ada, ben, Role.MEMBER, Terms.NONE));

    assertThat(changes).containsExactly(new FilesChanged(List.of(file.ref())));
    assertThat(store.file(file.ref(), ada)).isNotNull();
    assertThat(store.file(file.ref(), cleo)).isNull();
  }

  @Test
  void only_admins_send_files_to_a_channel_whatever_kind_they_sign() {
    ScriptedGroup channel = group(ChatKind.CHANNEL);
    channel.accepted(channel.add(ada, ben, Role.MEMBER, Terms.NONE));
    FileRecord asGroup =
        FileRecord.group(channel.id, ChatKind.GROUP, fileId(1), 9, RecordFactory.signed(ben, NOW));

    assertThat(store.local(inGroup(ben, channel, 9)).refusal()).isEqualTo(Refusal.NOT_ADMIN);
    store.replica(stamped(asGroup));
    assertThat(store.file(asGroup.ref(), null)).isNull();
  }

  @Test
  void a_former_member_reads_only_own_files_and_can_withdraw_them() {
    ScriptedGroup group = group(ChatKind.GROUP);
    group.accepted(group.add(ada, ben, Role.MEMBER, Terms.NONE));
    store.nowMs += 60_000;
    FileRecord own = inGroup(ben, group, 5_000);
    FileRecord other = inGroup(ada, group, 5_000);
    store.apply(List.of(own, other), Source.LOCAL);
    store.nowMs += 60_000;
    group.accepted(group.remove(ada, ben, Role.MEMBER, List.of()));

    assertThat(store.file(other.ref(), ben)).isNull();
    assertThat(store.file(own.ref(), ben)).isNotNull().isEqualTo(store.file(own.ref(), ada));
    assertThat(store.local(inGroup(ben, group, 0)).status()).isEqualTo(Status.STORED);
    assertThat(store.file(own.ref(), null)).isNull();
  }

  @Test
  void pages_list_each_live_file_once_in_order() {
    List<FileRef> live = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      Address author = user(i % 3);
      FileRecord file = file(author, i, 100);
      store.apply(List.of(file, file(author, i, i % 4 == 0 ? 0 : 100)), Source.LOCAL);
      if (i % 4 != 0) {
        live.add(file.ref());
      }
    }
    Collections.sort(live);

    List<FileRef> listed = new ArrayList<>();
    FileRef after = null;
    do {
      LiveFile.Page page = store.reads.answer(new Query.LiveFiles(after, 4));
      page.files().forEach(file -> listed.add(file.ref()));
      after = page.next();
    } while (after != null);
    List<FileRef> offline = new ArrayList<>();
    StoreInspection.liveFiles(store.options, file -> offline.add(file.ref()));

    assertThat(listed).isEqualTo(live).isEqualTo(offline);
  }

  @Test
  void the_order_of_arrival_changes_no_row() throws RocksDBException {
    Random random = new Random(1);
    List<FileRecord> records = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      long ts = NOW + random.nextInt(3);
      records.add(
          RecordFactory.file(
                  user(random.nextInt(2)), ben, random.nextInt(20), random.nextInt(5), ts)
              .withHlc(Hlc.of(ts, random.nextInt(3))));
    }
    store.apply(records, Source.REPLICA);

    try (TestStore other = new TestStore(directory.resolve("other"))) {
      Collections.shuffle(records, random);
      records.forEach(other::replica);
      assertThat(other.dump()).isEqualTo(store.dump());

      other.nowMs += 31 * Hlc.DAY_MS;
      while (other.writes.expire(7) > 0) {
        assertThat(other.verify()).isEmpty();
      }
      assertThat(other.dump()).isEmpty();
    }
  }

  private ScriptedGroup group(ChatKind kind) {
    return new ScriptedGroup(store, RecordFactory.create(ada, 1, kind, "Crew", NOW));
  }

  private FileRecord inGroup(Address author, ScriptedGroup group, long size) {
    Signed signed = RecordFactory.signed(author, ++store.nowMs);
    return FileRecord.group(group.id, group.create.kind(), fileId(1), size, signed);
  }

  private FileRecord file(Address author, int number, long size) {
    return RecordFactory.file(author, ben, number, size, ++store.nowMs);
  }

  private static FileRecord stamped(FileRecord record) {
    return record.withHlc(Hlc.of(record.signed().originTs(), 0));
  }
}
