package dev.parley.node.store.purge;

import static dev.parley.node.store.purge.PrivateStore.ADA;
import static dev.parley.node.store.purge.PrivateStore.BEN;
import static dev.parley.node.store.purge.PrivateStore.CLEO;
import static dev.parley.node.store.purge.PrivateStore.STRANGER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Address;
import dev.parley.protocol.Ids;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A purge takes the records of files, frees their quota, and can be undone.
class PurgedFileRecordsTest {

  @TempDir Path directory;

  static Stream<Arguments> purges() {
    return Stream.of(
        Arguments.of(
            BEN,
            Terms.NONE.with(Term.RECORDS, new FileRef(BEN, RecordFactory.fileId(1)).purgeId())),
        Arguments.of(BEN, Terms.NONE.with(Term.CHATS, List.of(Ids.dmChat(BEN, CLEO)))),
        Arguments.of(BEN, Terms.NONE.with(Term.AUTHORS, BEN)),
        Arguments.of(STRANGER, Terms.NONE.with(Term.STRANGERS)));
  }

  @ParameterizedTest
  @MethodSource("purges")
  void a_purged_file_is_not_live_until_the_purge_is_undone(Address author, Terms terms) {
    try (PrivateStore club = new PrivateStore(directory)) {
      FileRecord file = club.receive(RecordFactory.file(author, CLEO, 1, 5_000, club.tick()));
      club.receive(RecordFactory.file(author, CLEO, 1, 5_000, club.tick()));
      FileRecord kept = club.receive(RecordFactory.file(CLEO, ADA, 1, 5_000, club.tick()));
      assertThat(kept.fileId()).as("the same id by another author").isEqualTo(file.fileId());
      long bytes = club.bytesOf(author);
      Set<FileRef> changed = new HashSet<>();
      club.store.onFilesChanged(files -> changed.addAll(files.refs()));

      club.receive(club.purgeOp(terms));
      assertThat(live(club)).containsExactly(kept.ref());
      club.finish();
      assertThat(live(club)).containsExactly(kept.ref());
      assertThat(changed).containsExactly(file.ref());
      assertThat(club.bytesOf(author)).isZero();
      assertThat(club.offer(file).refusal()).isEqualTo(Refusal.PURGED);

      changed.clear();
      club.undoAda();
      club.finish();
      assertThat(live(club)).containsExactlyInAnyOrder(file.ref(), kept.ref());
      assertThat(changed).containsExactly(file.ref());
      assertThat(club.bytesOf(author)).isEqualTo(bytes);
    }
  }

  private static List<FileRef> live(PrivateStore club) {
    LiveFile.Page page = club.store.answer(new Query.LiveFiles(null, 10));
    return page.files().stream().map(LiveFile::ref).toList();
  }
}
