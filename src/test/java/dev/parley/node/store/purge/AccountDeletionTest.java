package dev.parley.node.store.purge;

import static dev.parley.node.store.purge.PrivateStore.ADA;
import static dev.parley.node.store.purge.PrivateStore.BEN;
import static dev.parley.node.store.purge.PrivateStore.CLEO;
import static dev.parley.node.store.purge.PrivateStore.ID;
import static dev.parley.node.store.purge.PrivateStore.ROOT;
import static dev.parley.node.store.purge.PrivateStore.STRANGER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.Consent;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.rows.AuthorBytes;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which records an account deletion covers, and how it is cancelled.
@Tag("slow")
class AccountDeletionTest {

  private static final Terms ERASE = Terms.NONE.with(Term.ERASE);
  private static final Address LINK = RecordFactory.user(200);

  @TempDir Path directory;
  private final SigningKey next = SigningKey.random();
  private PrivateStore club;

  @BeforeEach
  void open() {
    club = new PrivateStore(directory);
  }

  @AfterEach
  void close() {
    club.close();
  }

  private Message write(Address author) {
    return club.receive(RecordFactory.dialog(author, CLEO, "hello", club.tick()));
  }

  private <R extends SignedRecord> R apply(R record) {
    club.receive(record);
    club.finish();
    return record;
  }

  private MemberOp leave(Address user, Terms terms) {
    return apply(club.op(user, OpType.REMOVE, user, Role.MEMBER, terms));
  }

  private MemberOp lockOutBen() {
    return leave(BEN, Consent.leaveTerms(ID, BEN, next));
  }

  /// Returns a link that replaces Ben, and the next key's join by it.
  private List<MemberOp> replaceBen(Terms consent) {
    MemberOp link = link(Terms.NONE.with(Term.REPLACES, BEN));
    return List.of(
        link,
        apply(
            club.op(LINK, OpType.ADD, next.address(), Role.MEMBER, consent, List.of(link.key()))));
  }

  private MemberOp deleteSuccessor(MemberOp join) {
    Address key = next.address();
    return apply(club.op(key, OpType.REMOVE, key, Role.MEMBER, ERASE, List.of(join.key())));
  }

  private MemberOp cancel(MemberOp op) {
    return apply(club.purgeOp(Terms.NONE.with(Term.CANCELS, op.key())));
  }

  private MemberOp link(Terms terms) {
    return apply(club.op(ADA, OpType.ADD, LINK, Role.INVITATION, terms));
  }

  private List<SignedRecord> joinAndDelete(MemberOp link, Address user) {
    MemberOp join = club.op(LINK, OpType.ADD, user, Role.MEMBER, Terms.NONE, List.of(link.key()));
    return List.of(
        join, club.op(user, OpType.REMOVE, user, Role.MEMBER, ERASE, List.of(join.key())));
  }

  @Test
  void a_deletion_reaches_a_minute_past_its_signed_time() {
    Message before = write(BEN);
    long end = leave(BEN, ERASE).signed().originTs() + 60_000;
    club.nowMs = end;

    assertThat(club.served(before)).isEmpty();
    assertThat(club.offer(RecordFactory.dialog(BEN, CLEO, "late", end)).refusal())
        .isEqualTo(Refusal.PURGED);
    assertThat(club.served(write(BEN))).hasSize(1);
  }

  @Test
  void a_deletion_spares_erasures_for_the_devices_that_were_offline() {
    Message erasure = club.receive(RecordFactory.erasing(List.of(write(BEN)), club.tick()));

    leave(BEN, ERASE);

    assertThat(club.served(erasure)).hasSize(1);
  }

  @Test
  void an_admin_can_delete_her_own_account() {
    Message text = write(ADA);
    leave(ADA, ERASE);

    assertThat(club.served(text)).isEmpty();
  }

  @Test
  void a_deletion_and_its_cancellation_resume_after_a_crash() {
    Message text = write(BEN);
    MemberOp leave = club.receive(club.op(BEN, OpType.REMOVE, BEN, Role.MEMBER, ERASE));
    club.crash();
    club.finish();
    assertThat(club.bytesOf(BEN)).isEqualTo(AuthorBytes.sizeOf(leave));

    club.receive(club.purgeOp(Terms.NONE.with(Term.CANCELS, leave.key())));
    club.crash();
    club.finish();
    assertThat(club.served(text)).hasSize(1);
    assertThat(club.undoFiles()).isEmpty();
  }

  @Test
  void a_cancellation_cannot_be_cancelled_but_can_become_unauthorized() {
    Message text = write(BEN);
    cancel(
        cancel(
            apply(
                club.op(
                    ROOT, OpType.PURGE, ROOT, Role.MEMBER, Terms.NONE.with(Term.AUTHORS, BEN)))));
    assertThat(club.served(text)).hasSize(1);

    club.undoAda();
    club.finish();
    assertThat(club.bytesOf(BEN)).isZero();
  }

  @Test
  void only_the_first_revocation_of_an_add_is_a_deletion() {
    Message text = write(BEN);
    MemberOp earlier = club.op(BEN, OpType.REMOVE, BEN, Role.MEMBER, Terms.NONE);
    leave(BEN, ERASE);
    apply(earlier);
    leave(BEN, ERASE);

    assertThat(club.served(text)).hasSize(1);
  }

  @Test
  void a_lock_out_voids_the_deletion_by_a_thief() {
    Message text = write(BEN);
    leave(BEN, ERASE);
    lockOutBen();

    assertThat(club.served(text)).hasSize(1);
  }

  @Test
  void an_earlier_key_is_covered_only_while_its_replacement_is_authorized() {
    Message old = write(BEN);
    lockOutBen();
    deleteSuccessor(replaceBen(Consent.joinTerms(ID, BEN, next)).get(1));
    assertThat(club.served(old)).isEmpty();

    club.undoAda();
    club.finish();
    assertThat(club.served(old)).containsExactly(old);
  }

  @Test
  void a_join_without_consent_covers_no_earlier_key() {
    Message old = write(BEN);
    lockOutBen();

    deleteSuccessor(replaceBen(Terms.NONE).get(1));

    assertThat(club.served(old)).containsExactly(old);
  }

  @Test
  void an_applicant_deletes_nothing() {
    Message text = write(STRANGER);
    joinAndDelete(link(Terms.NONE.with(Term.APPROVAL)), STRANGER).forEach(this::apply);

    assertThat(club.served(text)).hasSize(1);
  }

  @Test
  void a_flood_of_deletions_displaces_no_purge_and_no_newer_deletion() {
    Message purged = write(ADA);
    Message deleted = write(BEN);
    club.purge(Terms.NONE.with(Term.RECORDS, purged.key()));
    MemberOp link = link(Terms.NONE);

    club.store.apply(
        IntStream.range(0, 3 * RosterRows.MAX_DELETIONS)
            .mapToObj(i -> joinAndDelete(link, RecordFactory.user(1_000 + i)))
            .flatMap(List::stream)
            .map(PrivateStore::stamped)
            .toList(),
        Source.REPLICA);
    leave(BEN, ERASE);

    assertThat(club.served(purged, deleted)).isEmpty();
  }

  @Test
  void the_order_of_arrival_does_not_matter() {
    Message old = write(BEN);
    Message kept = write(ADA);
    MemberOp lockOut = lockOutBen();
    List<MemberOp> replacement = replaceBen(Consent.joinTerms(ID, BEN, next));
    MemberOp purge = apply(club.purgeOp(Terms.NONE.with(Term.RECORDS, kept.key())));
    List<SignedRecord> records =
        new ArrayList<>(
            List.of(
                old,
                kept,
                lockOut,
                purge,
                cancel(purge),
                replacement.get(0),
                replacement.get(1),
                deleteSuccessor(replacement.get(1))));

    for (int seed = 0; seed < 20; seed++) {
      Collections.shuffle(records, new Random(seed));
      try (PrivateStore other = new PrivateStore(directory.resolve("other" + seed))) {
        for (SignedRecord record : records) {
          other.offer(record);
          other.finish();
        }
        other.offer(kept); // Sync repeats a rejected record.
        assertThat(other.served(old, kept)).as("seed %d", seed).containsExactly(kept);
      }
    }
  }
}
