package dev.parley.node.store.purge;

import static dev.parley.node.store.purge.PrivateStore.BEN;
import static dev.parley.node.store.purge.PrivateStore.CLEO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.files.FileDirectory;
import dev.parley.node.files.FileStore;
import dev.parley.node.files.SampleFile;
import dev.parley.node.files.StoreLiveness;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.Durability;
import dev.parley.node.store.db.Repair;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The bytes of purged files are kept as long as the copies of their records.
class PurgedFilesTest {

  private static final Terms OF_BEN = Terms.NONE.with(Term.AUTHORS, BEN);

  private final SampleFile file = SampleFile.of(BEN, 1_000, 1);
  private PrivateStore club;
  private Store store;
  private FileDirectory directory;
  private FileStore files;

  @BeforeEach
  void open(@TempDir Path data) throws IOException {
    club = new PrivateStore(data);
    club.store.close();
    store = club.openStore(club.options);
    club.store = store.inline();
    directory = FileDirectory.in(data);
    files = new FileStore(directory, new StoreLiveness(store), Durability.NEVER, _ -> true);
    club.receive(record(file.size()));
    file.putInto(files, 0);
  }

  @AfterEach
  void close() {
    club.close();
  }

  private FileRecord record(long size) {
    return FileRecord.dialog(CLEO, file.id(), size, RecordFactory.signed(BEN, club.tick()));
  }

  @Test
  void an_undo_brings_the_bytes_back() throws IOException {
    club.receive(club.purgeOp(OF_BEN));
    files.collector().sweep();
    club.finish();
    files.collector().sweep();
    assertThat(files.stats().heldBytes()).isEqualTo(file.size());
    assertThat(files.read(file.live(), 0)).isNull();

    club.undoAda();
    club.finish();

    assertThat(files.read(file.live(), 0)).isEqualTo(file.piece(0));
    assertThat(files.stats().heldBytes()).isZero();
    assertThat(files.stats().bytes()).isEqualTo(file.size());
  }

  @Test
  void the_bytes_go_with_the_copies_of_the_records() throws IOException {
    club.purge(OF_BEN);
    files.collector().sweep();
    assertThat(SampleFile.allIn(directory)).hasSize(1);

    club.spareBytes = -1;
    club.store.purgeStep();
    files.collector().sweep();

    assertThat(SampleFile.allIn(directory)).isEmpty();
  }

  @Test
  void a_withdrawn_file_is_deleted_although_other_records_are_kept_for_an_undo()
      throws IOException {
    club.receive(RecordFactory.dialog(CLEO, BEN, "spam", club.tick()));
    club.purge(Terms.NONE.with(Term.AUTHORS, CLEO));
    assertThat(club.undoFiles()).hasSize(1);

    club.receive(record(0));
    files.collector().check(file.ref());

    assertThat(SampleFile.allIn(directory)).isEmpty();
  }

  @Test
  void nothing_is_deleted_while_records_are_missing() throws IOException {
    store.markRecordsMissing();
    club.receive(record(0));

    files.collector().sweep();

    assertThat(SampleFile.allIn(directory)).hasSize(1);
    club.store.close();
    club.store = null;
    Repair.acceptLoss(club.options.directory());
  }
}
