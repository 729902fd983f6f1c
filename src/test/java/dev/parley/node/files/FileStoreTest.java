package dev.parley.node.files;

import static dev.parley.node.bus.files.FileRequest.LIST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.parley.ExpectedErrors;
import dev.parley.SystemMessages;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.files.FileWanted;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.db.Durability;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.records.Pieces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@ExpectedErrors("cannot check all files")
class FileStoreTest {

  private static final SampleFile FILE =
      SampleFile.of(RecordFactory.user(1), SampleFile.THREE_PIECES, 1);

  private final FakeLiveness records = new FakeLiveness();
  private final LiveFile live = records.add(FILE).live();
  private final List<FileWanted> wanted = new ArrayList<>();
  private FileDirectory directory;
  private FileStore store;

  @BeforeEach
  void open(@TempDir Path data) {
    directory = FileDirectory.in(data);
    restart();
  }

  /// Without a sync, as after a kill.
  private void restart() {
    store = records.storeIn(directory);
    store.onDropped(wanted::add);
  }

  private int[] missing() throws IOException {
    return store.state(live).missing().stream().toArray();
  }

  private BitSet synced() throws IOException {
    try (StoredFile file = StoredFile.open(directory.file(live.ref()), false)) {
      return file.marked(StoredFile.SYNCED);
    }
  }

  private static Refusal refusalOf(ThrowingCallable call) {
    return Refusal.of(catchThrowable(call));
  }

  @Test
  void pieces_come_in_any_order_and_are_read_back() throws IOException {
    assertThat(store.state(live).hasList()).isFalse();
    FILE.putInto(store, 2, 0);

    assertThat(missing()).containsExactly(1);
    assertThat(store.read(live, LIST)).isEqualTo(FILE.list());
    assertThat(store.read(live, 2)).isEqualTo(FILE.piece(2));
    assertThat(store.read(live, 1)).isNull();
    assertThat(store.read(live, 3)).isNull();
    assertThat(store.read(live, -2)).isNull();
  }

  @Test
  void a_file_takes_one_inode_and_little_more_than_its_size() throws IOException {
    FILE.putInto(store, 0, 1, 2);

    assertThat(SampleFile.allIn(directory)).containsExactly(directory.file(live.ref()));
    assertThat(directory.file(live.ref())).hasSize(FILE.size() + 16 + 3 * 37);
  }

  @Test
  void a_piece_that_many_send_at_once_is_stored_once() throws IOException {
    FILE.putInto(store);

    long fresh =
        IntStream.range(0, 12)
            .parallel()
            .filter(turn -> {
              try {
                store.sync();
                return store.write(live, turn % 3, FILE.piece(turn % 3), null);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            })
            .count();

    assertThat(fresh).isEqualTo(3);
    assertThat(store.stats().bytes()).isEqualTo(FILE.size());
    assertThat(FileCheck.of(directory.file(live.ref()), live.ref(), _ -> {}).bytes())
        .isEqualTo(FILE.size());
  }

  @Test
  void a_kill_loses_no_piece() throws IOException {
    FILE.putInto(store, 0, 2);

    restart();

    assertThat(missing()).containsExactly(1);
    store.sync();
    assertThat(synced().stream()).containsExactly(0, 2);
  }

  @Test
  void after_a_power_failure_a_mark_without_its_piece_is_not_claimed() throws IOException {
    FILE.putInto(store, 0);
    store.sync();
    FILE.putInto(store, 1, 2);
    FILE.damage(directory, 1);
    try (FileChannel file =
        FileChannel.open(directory.file(live.ref()), StandardOpenOption.WRITE)) {
      file.truncate(file.size() - 1_000);
    }

    restart();

    assertThat(store.write(live, 2, FILE.piece(2), null)).isTrue();
    assertThat(missing()).containsExactly(1);
  }

  @Test
  void with_the_durability_always_a_piece_is_synced_before_it_is_answered() throws IOException {
    FILE.putInto(store, 0);
    assertThat(synced().isEmpty()).isTrue();

    store = new FileStore(directory, records, Durability.ALWAYS, _ -> true);
    store.write(live, 1, FILE.piece(1), null);

    assertThat(synced().get(1)).isTrue();
  }

  @Test
  void a_damaged_piece_is_not_served_but_dropped_and_wanted() throws IOException {
    FILE.putInto(store, 0, 1, 2);
    store.sync();
    FILE.damage(directory, 1);

    assertThat(store.read(live, 1)).isNull();

    assertThat(wanted).containsExactly(new FileWanted(live, 1));
    assertThat(missing()).containsExactly(1);
    assertThat(store.stats().bytes()).isEqualTo(FILE.size() - Pieces.PIECE_BYTES);
    assertThat(store.write(live, 1, FILE.piece(1), null)).isTrue();
    assertThat(store.read(live, 1)).isEqualTo(FILE.piece(1));
  }

  @Test
  void a_damaged_list_is_dropped_and_the_sender_of_a_piece_is_not_blamed() throws IOException {
    FILE.putInto(store, 0);
    FILE.damage(directory, LIST);

    assertThat(refusalOf(() -> store.write(live, 2, FILE.piece(2), null)))
        .isEqualTo(Refusal.LIST_MISSING);

    assertThat(wanted).containsExactly(new FileWanted(live, LIST));
    assertThat(SampleFile.allIn(directory)).isEmpty();
  }

  @Test
  void a_late_write_does_not_bring_a_deleted_file_back() throws IOException {
    FILE.putInto(store, 0);
    records.live.clear();
    store.collector().check(live.ref());

    assertThat(refusalOf(() -> FILE.putInto(store))).isEqualTo(Refusal.NO_FILE);
    assertThat(refusalOf(() -> store.write(live, 1, FILE.piece(1), null)))
        .isEqualTo(Refusal.NO_FILE);
    store.sync();
    assertThat(SampleFile.allIn(directory)).isEmpty();
  }

  @Test
  void a_sweep_deletes_dead_and_unfinished_files_and_counts_the_others() throws IOException {
    SampleFile dead = records.add(SampleFile.of(RecordFactory.user(2), 100, 2));
    dead.putInto(store, 0);
    FILE.putInto(store, 0);
    records.live.remove(dead.ref());
    Files.createFile(directory.unfinished(live.ref()));
    Path foreign = Files.createFile(directory.file(live.ref()).resolveSibling("notes.txt"));

    restart();
    store.collector().sweep();

    assertThat(SampleFile.allIn(directory)).containsExactly(directory.file(live.ref()));
    assertThat(foreign).exists();
    assertThat(store.stats().files()).isOne();
    assertThat(store.stats().bytes()).isEqualTo(Pieces.PIECE_BYTES);
    assertThat(store.stats().freed()).isOne();
  }

  @Test
  void nothing_is_deleted_when_the_query_fails() throws IOException {
    FILE.putInto(store, 0);
    records.live.clear();
    records.fails = true;

    store.collector().sweep();

    assertThatThrownBy(() -> store.collector().check(live.ref()))
        .isInstanceOf(StoreException.class);
    assertThat(directory.file(live.ref())).exists();
  }

  @Test
  void a_file_is_deleted_when_another_record_gives_it_a_smaller_size() throws IOException {
    FILE.putInto(store, 0);
    LiveFile smaller = new LiveFile(live.ref(), 1, live.origin(), 0);
    records.live.put(live.ref(), smaller);
    assertThat(store.read(smaller, 0)).isNull();

    store.collector().check(live.ref());

    assertThat(SampleFile.allIn(directory)).isEmpty();
  }

  @Test
  void an_upload_that_cannot_fit_is_refused_at_its_list_and_a_fetch_when_the_disk_is_low()
      throws IOException {
    long[] room = {Pieces.PIECE_BYTES};
    store = new FileStore(directory, records, Durability.INTERVAL, bytes -> bytes <= room[0]);

    assertThat(refusalOf(() -> store.write(live, LIST, FILE.list(), FILE.id())))
        .isEqualTo(Refusal.DISK_LOW);
    assertThat(SampleFile.allIn(directory)).isEmpty();

    FILE.putInto(store, 0);
    room[0] = 0;
    assertThat(refusalOf(() -> FILE.putInto(store, 1))).isEqualTo(Refusal.DISK_LOW);
    assertThat(store.stats().diskLow()).isTrue();
    assertThat(store.read(live, 0)).isEqualTo(FILE.piece(0));
  }

  @Test
  void a_write_that_fails_for_lack_of_space_is_refused_and_leaves_nothing() throws IOException {
    failNextWrite();
    // The free space suffices until the write has failed, as when another process fills the disk.
    store =
        new FileStore(
            directory,
            records,
            Durability.INTERVAL,
            _ -> Files.isSymbolicLink(directory.unfinished(live.ref())));

    assertThat(refusalOf(() -> FILE.putInto(store))).isEqualTo(Refusal.DISK_LOW);
    assertThat(SampleFile.allIn(directory)).isEmpty();
  }

  @Test
  void a_write_that_fails_on_a_disk_with_space_is_not_blamed_on_the_space() throws IOException {
    failNextWrite();
    store = new FileStore(directory, records, Durability.INTERVAL, FreeSpace.of(directory, 0));

    assertThatIOException().isThrownBy(() -> FILE.putInto(store));
    assertThat(SampleFile.allIn(directory)).isEmpty();
  }

  private void failNextWrite() throws IOException {
    Files.createDirectories(directory.unfinished(live.ref()).getParent());
    Files.createSymbolicLink(
        directory.unfinished(live.ref()), SystemMessages.fullDevice().toPath());
  }

  @Test
  void verify_names_damage_and_repair_drops_it() throws IOException {
    SampleFile other = records.add(SampleFile.of(RecordFactory.user(2), 100, 2));
    other.putInto(store, 0);
    FILE.putInto(store, 0, 2);
    store.sync();
    FileInspection inspection = new FileInspection(directory);
    List<String> problems = new ArrayList<>();
    assertThat(inspection.verify((_, what) -> problems.add(what)))
        .isEqualTo(new FileInspection.Summary(2, Pieces.PIECE_BYTES + 1_100, 0));
    FILE.damage(directory, 2);
    other.damage(directory, LIST);

    assertThat(inspection.verify((_, what) -> problems.add(what)).damaged()).isEqualTo(2);
    assertThat(problems).containsExactlyInAnyOrder("piece 2 is damaged", "its list is damaged");

    inspection.repair(_ -> {});
    assertThat(inspection.verify((_, _) -> {}).damaged()).isZero();
    assertThat(missing()).containsExactly(1, 2);
    assertThat(inspection.usage()).isEqualTo(new Usage(1, Pieces.PIECE_BYTES, 0));
  }
}
