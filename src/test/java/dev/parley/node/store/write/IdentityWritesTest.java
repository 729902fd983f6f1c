package dev.parley.node.store.write;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.OptionalReply;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentityWritesTest {

  @TempDir Path directory;

  private final Address alice = user(1);
  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory);
  }

  @AfterEach
  void close() {
    assertThat(store.verify()).isEmpty();
    assertThat(store.counts.of(Domain.IDENTITY)).isLessThanOrEqualTo(1);
    store.close();
  }

  @Test
  void a_user_who_published_nothing_has_no_identity() {
    assertThat(store.reads.answer(new Query.IdentityOf(alice)))
        .isEqualTo(new OptionalReply.Profile(null));
  }

  @Test
  void the_newest_local_identity_counts() {
    store.local(identity(1, NOW));
    store.local(identity(2, NOW + 1));
    assertThat(blob()).isEqualTo(2);
  }

  @Test
  void an_identity_from_a_clock_that_was_ahead_is_replaced_by_the_next_one() {
    store.nowMs += 60_000;
    store.local(identity(1, NOW + 60_000));
    store.nowMs -= 60_000;
    assertThat(store.local(identity(2, NOW)).status()).isEqualTo(Status.STORED);
    assertThat(blob()).isEqualTo(2);
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void a_write_that_waited_too_long_for_its_timestamp_is_refused() {
    store.nowMs += Limits.MAX_HLC_DISTANCE_MS + 1;
    assertThat(store.local(identity(1, NOW)).refusal()).isEqualTo(Refusal.STALE);
    assertThat(store.reads.answer(new Query.IdentityOf(alice)))
        .isEqualTo(new OptionalReply.Profile(null));
  }

  @Test
  void a_write_delayed_by_the_maximum_request_time_is_accepted() {
    store.nowMs += Limits.REQUEST_WINDOW_MS + 5_000;
    assertThat(store.local(identity(1, NOW)).status()).isEqualTo(Status.STORED);
  }

  @Test
  void a_repeat_is_known_with_the_stored_timestamp() {
    Outcome first = store.local(identity(1, NOW));
    store.nowMs += 1_000;
    assertThat(store.local(identity(1, NOW))).isEqualTo(Outcome.known(first.key(), first.hlc()));
  }

  @Test
  void an_older_identity_that_is_replayed_does_not_come_back() {
    store.local(identity(1, NOW));
    Outcome newest = store.local(identity(2, NOW + 1));
    store.nowMs += 1_000;
    assertThat(store.local(identity(1, NOW))).isEqualTo(Outcome.known(newest.key(), newest.hlc()));
    assertThat(blob()).isEqualTo(2);
  }

  @Test
  void an_older_identity_that_is_replayed_within_a_batch_does_not_come_back() {
    store.apply(List.of(identity(1, NOW), identity(2, NOW + 1), identity(1, NOW)), Source.LOCAL);
    assertThat(blob()).isEqualTo(2);
  }

  @Test
  void of_two_replica_identities_the_later_signed_one_stays_whatever_their_timestamps() {
    Identity early = identity(1, NOW).withHlc(Hlc.of(NOW + 9_000, 0));
    Identity late = identity(2, NOW + 1).withHlc(Hlc.of(NOW, 0));
    assertThat(store.replica(early).status()).isEqualTo(Status.STORED);
    assertThat(store.replica(late).status()).isEqualTo(Status.STORED);
    assertThat(store.replica(early)).isEqualTo(Outcome.known(late.key(), late.hlc()));
    assertThat(blob()).isEqualTo(2);
  }

  @Test
  void of_two_copies_of_one_identity_the_lower_timestamp_stays() {
    Identity low = identity(1, NOW).withHlc(Hlc.of(NOW, 0));
    Identity high = identity(1, NOW).withHlc(Hlc.of(NOW, 1));
    store.apply(List.of(high, low, high), Source.REPLICA);
    assertThat(store.reads.identity(alice).hlc()).isEqualTo(low.hlc());
  }

  @Test
  void of_two_replica_identities_with_one_signed_time_the_higher_digest_stays() {
    Identity one = identity(1, NOW).withHlc(Hlc.of(NOW, 0));
    Identity other = identity(2, NOW).withHlc(Hlc.of(NOW, 1));
    boolean oneIsHigher = one.digest().compareTo(other.digest()) > 0;
    store.apply(List.of(one, other, one), Source.REPLICA);
    assertThat(blob()).isEqualTo(oneIsHigher ? 1 : 2);
  }

  @Test
  void a_replica_identity_from_the_future_is_refused() {
    assertThat(store.replica(identity(1, NOW).withHlc(Hlc.of(NOW + 40_001, 0))).refusal())
        .isEqualTo(Refusal.INVALID);
    assertThat(store.replica(identity(1, NOW).withHlc(Hlc.of(NOW + 10_001, 0))).refusal())
        .isEqualTo(Refusal.INVALID);
    assertThat(store.dump()).isEmpty();
  }

  @Test
  void an_empty_blob_withdraws_an_identity() {
    store.local(identity(1, NOW));
    store.local(Identity.of(Bytes.EMPTY, RecordFactory.signed(alice, NOW + 1)));
    assertThat(store.reads.identity(alice).blob().isEmpty()).isTrue();
  }

  private int blob() {
    return store.reads.identity(alice).blob().at(0);
  }

  private Identity identity(int blob, long ts) {
    return Identity.of(Bytes.of(new byte[] {(byte) blob}), RecordFactory.signed(alice, ts));
  }
}
