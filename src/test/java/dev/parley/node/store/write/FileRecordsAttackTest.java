package dev.parley.node.store.write;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.ScriptedGroup;
import dev.parley.node.store.rows.AuthorBytes;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Pieces;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/// A member of a private network signs records of files that are meant to do harm.
@Tag("slow")
class FileRecordsAttackTest {

  private static final long QUOTA = 1_000_000;
  private static final long LARGEST = 500_000;
  private static final int RECORD = AuthorBytes.RECORD_BYTES;

  @TempDir Path directory;

  private final Address root = user(1);
  private final Address mallory = user(2);
  private final Address ben = user(3);
  private TestStore store;

  @BeforeEach
  void open() {
    MemberOp create = RecordFactory.create(root, 1, ChatKind.NETWORK, "Club", NOW);
    store = new TestStore(StoreOptions.at(directory).withNetwork(create.chat()), NOW);
    ScriptedGroup roster = new ScriptedGroup(store, create);
    roster.accepted(roster.add(root, mallory, Role.MEMBER, Terms.NONE));
    Terms terms =
        Terms.NONE
            .with(Term.FILE_DAYS, 30)
            .with(Term.QUOTA, QUOTA)
            .with(Term.LARGEST_FILE, LARGEST);
    roster.accepted(roster.op(root, OpType.CONFIGURE, root, Role.MEMBER, terms, roster.heads()));
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    store.close();
  }

  @Test
  void naming_the_file_of_somebody_else_neither_reads_nor_withdraws_nor_keeps_it() {
    FileRecord original = file(root, 1, 5_000);
    store.local(original);
    store.local(file(mallory, 1, 5_000));
    assertThat(store.file(original.ref(), mallory)).isNull();

    store.local(file(mallory, 1, 0));
    assertThat(store.file(original.ref(), ben)).isNotNull();

    FileRecord second = file(root, 2, 5_000);
    store.apply(List.of(second, file(mallory, 2, 5_000), file(root, 2, 0)), Source.LOCAL);
    assertThat(store.file(second.ref(), null)).isNull();
  }

  @Test
  void a_second_record_cannot_change_the_size_or_the_chat_that_is_paid_for() {
    FileRecord earlier = file(mallory, 1, 300_000);
    FileRecord small = file(mallory, 1, 1);
    store.local(small);
    assertThat(store.local(file(mallory, 1, 400_000)).refusal()).isEqualTo(Refusal.FILE_EXISTS);
    assertThat(store.local(RecordFactory.file(mallory, root, 1, 1, NOW)).refusal())
        .isEqualTo(Refusal.FILE_EXISTS);

    store.replica(stamped(file(mallory, 1, 400_000)));
    assertThat(store.file(small.ref(), null).size()).isOne();
    assertThat(store.bytesOf(mallory)).isEqualTo(2 * RECORD + Pieces.MIN_CHARGED_BYTES);

    store.replica(stamped(earlier));
    assertThat(store.file(small.ref(), null).size()).isEqualTo(300_000);
    assertThat(store.bytesOf(mallory)).isEqualTo(3 * RECORD + 300_000);
  }

  @Test
  void a_size_above_the_limit_is_refused_and_leaves_nothing() {
    long allowed = Pieces.sizeFor(LARGEST);
    assertThat(store.local(file(mallory, 1, allowed + 1)).refusal())
        .isEqualTo(Refusal.FILE_TOO_LARGE);
    assertThat(store.bytesOf(mallory)).isZero();
    assertThat(store.local(file(mallory, 1, allowed)).status()).isEqualTo(Status.STORED);
    assertThatThrownBy(() -> file(mallory, 2, Pieces.MAX_SIZE + 1))
        .isInstanceOf(MalformedException.class);
  }

  @Test
  void uploads_that_never_end_use_up_the_quota_until_they_expire() throws RocksDBException {
    List<FileRecord> begun =
        IntStream.range(0, 5).mapToObj(i -> file(mallory, i, 300_000)).toList();
    assertThat(store.apply(begun, Source.LOCAL))
        .extracting(Outcome::refusal)
        .containsExactly(null, null, null, Refusal.QUOTA_EXCEEDED, Refusal.QUOTA_EXCEEDED);
    assertThat(store.local(RecordFactory.dialog(mallory, ben, "hi", NOW)).status())
        .isEqualTo(Status.STORED);

    List<FileRef> changed = new ArrayList<>();
    store.writes.onFilesChanged(files -> changed.addAll(files.refs()));
    store.nowMs += 31 * Hlc.DAY_MS;
    store.writes.expire(100);

    assertThat(changed)
        .containsExactlyElementsOf(begun.stream().limit(3).map(FileRecord::ref).toList());
    assertThat(store.file(begun.getFirst().ref(), null)).isNull();
    assertThat(store.bytesOf(mallory)).isEqualTo(RECORD + 2);
    assertThat(store.replica(stamped(begun.getFirst())).refusal()).isEqualTo(Refusal.INVALID);
  }

  @Test
  void tiny_files_pay_for_their_inodes() {
    int each = RECORD + Pieces.MIN_CHARGED_BYTES;
    int fitting = (int) (QUOTA / each);
    List<FileRecord> tiny = IntStream.range(0, fitting).mapToObj(i -> file(mallory, i, 2)).toList();
    assertThat(store.apply(tiny, Source.LOCAL)).allMatch(outcome -> outcome.refusal() == null);
    assertThat(store.bytesOf(mallory)).isEqualTo((long) fitting * each);

    assertThat(store.local(file(mallory, fitting, 2)).refusal()).isEqualTo(Refusal.QUOTA_EXCEEDED);
    store.local(file(mallory, 0, 0));
    assertThat(store.local(file(mallory, fitting, 2)).status()).isEqualTo(Status.STORED);
  }

  @Test
  void a_file_counts_once_and_its_withdrawal_frees_the_quota_even_on_a_low_disk() {
    store.apply(List.of(file(mallory, 1, 400_000), file(mallory, 1, 400_000)), Source.LOCAL);
    assertThat(store.bytesOf(mallory)).isEqualTo(2 * RECORD + 400_000);

    store.writes.setDiskLow(true);
    assertThat(store.local(file(mallory, 2, 1)).refusal()).isEqualTo(Refusal.DISK_LOW);
    assertThat(store.local(file(mallory, 1, 0)).status()).isEqualTo(Status.STORED);
    assertThat(store.bytesOf(mallory)).isEqualTo(3 * RECORD);
  }

  @Test
  void withdrawals_are_no_way_to_write_without_end() {
    store.replica(stamped(file(mallory, 0, Pieces.MAX_SIZE)));
    store.replica(stamped(file(mallory, 1, 1)));
    List<FileRecord> madeUp =
        IntStream.range(2, 2 + ClientQuotas.MAX_BYTES_PER_DAY / RECORD + 10)
            .mapToObj(i -> RecordFactory.file(mallory, ben, i, 0, NOW))
            .toList();
    assertThat(store.apply(madeUp, Source.LOCAL))
        .extracting(Outcome::refusal)
        .endsWith(Refusal.TOO_FAST_ABOVE_QUOTA);

    assertThat(store.local(file(mallory, 1, 0)).status()).isEqualTo(Status.STORED);
    long bytes = store.bytesOf(mallory);
    assertThat(store.local(file(mallory, 1, 0)).status()).isEqualTo(Status.KNOWN);
    assertThat(store.bytesOf(mallory)).isEqualTo(bytes);
  }

  private FileRecord file(Address author, int number, long size) {
    return RecordFactory.file(author, ben, number, size, ++store.nowMs);
  }

  private static FileRecord stamped(FileRecord record) {
    return record.withHlc(Hlc.of(record.signed().originTs(), 0));
  }
}
