package dev.parley.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.ScriptedGroup;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody replays a record that changes nothing, more often than its author's allowance covers.
class ReplayedRecordAttackTest {

  private final Address ada = RecordFactory.user(2);
  private final Address ben = RecordFactory.user(3);
  private TestStore store;

  @BeforeEach
  void open(@TempDir Path directory) {
    MemberOp create = RecordFactory.create(ben, 1, ChatKind.NETWORK, "Club", RecordFactory.NOW);
    store = new TestStore(StoreOptions.at(directory).withNetwork(create.chat()), RecordFactory.NOW);
    ScriptedGroup roster = new ScriptedGroup(store, create);
    roster.accepted(roster.add(ben, ada, Role.MEMBER, Terms.NONE));
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void a_superseded_identity_costs_nothing() {
    Identity old = identity();
    store.local(identity());

    assertThat(replay(old, 100)).containsExactly((Refusal) null);
    assertThat(store.local(identity()).refusal()).isNull();
  }

  @Test
  void an_erased_message_costs_nothing() {
    Message erased = message();
    store.local(RecordFactory.erasing(List.of(erased), ++store.nowMs));

    assertThat(replay(erased, 2_000)).containsExactly(Refusal.ERASED);
    assertThat(store.local(message()).refusal()).isNull();
  }

  @Test
  void an_expired_message_costs_nothing() {
    // Messages expire at whole hours.
    long until = RecordFactory.NOW + 3_600_000;
    store.nowMs = until - 1_000;
    Message expired = RecordFactory.with(message(), Directive.NONE.withUntil(until));
    store.nowMs += 2_000;

    assertThat(replay(expired, 2_000)).containsExactly(Refusal.EXPIRED);
    assertThat(store.local(message()).refusal()).isNull();
  }

  @Test
  void a_retry_succeeds_although_the_allowance_is_used_up() {
    List<Identity> identities = Stream.generate(this::identity).limit(100).toList();
    store.apply(identities, Source.LOCAL);

    assertThat(store.local(identities.getFirst()).status()).isEqualTo(Outcome.Status.KNOWN);
    assertThat(store.local(identity()).refusal()).isEqualTo(Refusal.TOO_MANY_UPDATES);
  }

  /// Returns the distinct refusals, with null for a success.
  private List<Refusal> replay(SignedRecord record, int times) {
    List<Outcome> outcomes = store.apply(Collections.nCopies(times, record), Source.LOCAL);
    return outcomes.stream().map(Outcome::refusal).distinct().toList();
  }

  private Identity identity() {
    return Identity.of(
        Bytes.of(new byte[Limits.BLOB_BYTES]), RecordFactory.signed(ada, ++store.nowMs));
  }

  private Message message() {
    return RecordFactory.dialog(ada, ben, "x".repeat(60_000), ++store.nowMs);
  }
}
