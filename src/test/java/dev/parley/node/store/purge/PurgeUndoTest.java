package dev.parley.node.store.purge;

import static dev.parley.node.store.RecordFactory.dialog;
import static dev.parley.node.store.RecordFactory.signed;
import static dev.parley.node.store.purge.PrivateStore.BEN;
import static dev.parley.node.store.purge.PrivateStore.CLEO;
import static dev.parley.node.store.purge.PrivateStore.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The copies of purged records, and how they come back.
@Tag("slow")
class PurgeUndoTest {

  private static final Terms OF_BEN = Terms.NONE.with(Term.AUTHORS, BEN);

  @TempDir Path directory;
  private PrivateStore club;

  @BeforeEach
  void open() {
    club = new PrivateStore(directory);
  }

  @AfterEach
  void close() {
    club.close();
  }

  private SignedRecord[] write(int count) {
    List<SignedRecord> records =
        IntStream.range(0, count)
            .mapToObj(i -> PrivateStore.stamped(dialog(BEN, CLEO, "m" + i, club.tick())))
            .toList();
    club.store.apply(records, Source.REPLICA);
    return records.toArray(SignedRecord[]::new);
  }

  @Test
  void an_undo_brings_back_addressed_and_erasing_messages_but_keeps_no_erased_one() {
    Message text = dialog(BEN, CLEO, "deleted later", club.tick());
    Message early = dialog(BEN, CLEO, "deleted early", club.tick());
    Message grant = RecordFactory.with(text, Directive.to(List.of(CLEO)));
    Message eraser = RecordFactory.erasing(List.of(early), club.tick());
    List.of(text, early, eraser).forEach(club::receive);
    long before = club.bytesOf(BEN);
    club.receive(grant);
    assertThat(club.bytesOf(BEN)).isGreaterThan(before);
    club.purge(Terms.NONE.with(Term.CHATS, text.chat()));
    assertThat(club.bytesOf(BEN)).isZero();

    club.undoAda();
    club.receive(RecordFactory.erasing(List.of(text), club.tick()));
    club.finish();

    assertThat(club.served(text, early, grant, eraser)).containsExactly(grant, eraser);
    assertThat(club.offer(early).refusal()).isEqualTo(Refusal.ERASED);
    assertThat(club.undoFiles()).isEmpty();
  }

  @Test
  void a_senior_undoes_the_purge_of_a_stolen_key() {
    SignedRecord[] messages = write(100);
    MemberOp group =
        club.receive(RecordFactory.create(CLEO, 1, ChatKind.GROUP, "Boats", club.tick()));
    Identity identity = club.receive(Identity.of(Bytes.EMPTY, signed(BEN, club.tick())));
    club.purge(OF_BEN.with(Term.CHATS, group.chat()));
    assertThat(club.bytesOf(BEN) + club.bytesOf(CLEO)).isZero();

    club.undoAda();
    club.finish();

    assertThat(club.served(messages)).hasSize(100);
    assertThat(club.served(identity)).hasSize(1);
    assertThat(club.store.heads(group.chat())).containsExactly(group.key());
    assertThat(club.undoFiles()).isEmpty();
  }

  @Test
  void what_another_purge_takes_stays_purged() {
    SignedRecord[] messages = write(2);
    club.purge(OF_BEN);

    club.undoAda();
    Terms first = Terms.NONE.with(Term.RECORDS, messages[0].key());
    club.receive(club.op(ROOT, OpType.PURGE, ROOT, Role.MEMBER, first));
    club.finish();

    assertThat(club.served(messages)).containsExactly(messages[1]);
    assertThat(club.undoFiles()).hasSize(1);
  }

  @Test
  void a_sweep_and_a_restore_go_on_after_a_crash() {
    SignedRecord[] messages = write(3 * Sweep.SLICE_ROWS);
    long all = club.bytesOf(BEN);
    club.receive(club.purgeOp(OF_BEN));
    while (club.bytesOf(BEN) == all) {
      club.store.purgeStep();
    }
    club.crash();
    assertThat(club.bytesOf(BEN)).isPositive();
    club.finish();
    assertThat(club.bytesOf(BEN)).isZero();

    club.undoAda();
    club.store.purgeStep();
    club.crash();
    assertThat(club.bytesOf(BEN)).isBetween(1L, all - 1);
    club.finish();

    assertThat(club.served(messages)).hasSameSizeAs(messages);
  }

  @Test
  void a_record_with_a_wrong_signature_and_a_cut_off_one_are_not_restored() throws IOException {
    SignedRecord[] messages = write(3);
    club.purge(OF_BEN);
    Path file = club.undoFiles().getFirst();
    byte[] bytes = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(bytes, bytes.length - 5));
    club.signatures = record -> !record.key().equals(messages[0].key());

    club.undoAda();
    club.finish();

    assertThat(club.served(messages)).containsExactly(messages[1]);
  }

  @Test
  void a_file_of_garbage_is_deleted() throws IOException {
    write(1);
    club.purge(OF_BEN);
    byte[] garbage = new byte[1_000];
    Arrays.fill(garbage, (byte) 0x7f);
    Files.write(club.undoFiles().getFirst(), garbage);

    club.undoAda();
    club.finish();

    assertThat(club.undoFiles()).isEmpty();
  }

  @Test
  void without_room_nothing_is_copied_and_only_peers_bring_records_back() {
    SignedRecord[] messages = write(1);
    club.spareBytes = UndoFiles.MARGIN_BYTES;
    club.purge(OF_BEN);
    assertThat(club.undoFiles()).isEmpty();
    assertThat(club.bytesOf(BEN)).isZero();

    club.undoAda();

    club.receive(messages[0]);
  }

  @Test
  void copies_are_deleted_when_their_space_is_needed() {
    write(1);
    club.purge(OF_BEN);

    club.spareBytes = -1;
    club.store.purgeStep();

    assertThat(club.undoFiles()).isEmpty();
  }

  @Test
  void copies_are_deleted_after_seven_days() {
    write(1);
    club.purge(OF_BEN);

    // The node would not trust a single jump of a week.
    club.nowMs--;
    for (int day = 0; day < UndoFiles.KEPT.toDays(); day++) {
      club.nowMs += Hlc.DAY_MS;
      club.store.purgeStep();
    }
    assertThat(club.undoFiles()).hasSize(1);
    club.nowMs++;
    club.store.purgeStep();

    assertThat(club.undoFiles()).isEmpty();
  }
}
