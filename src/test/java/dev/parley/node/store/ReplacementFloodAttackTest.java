package dev.parley.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Refusal;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.ScriptedGroup;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A replaced or erased record takes no further disk space, but other devices download every
/// version.
class ReplacementFloodAttackTest {

  private final Address mallory = RecordFactory.user(2);
  private final Address ben = RecordFactory.user(3);
  private TestStore store;

  @BeforeEach
  void open(@TempDir Path directory) {
    MemberOp create = RecordFactory.create(ben, 1, ChatKind.NETWORK, "Club", RecordFactory.NOW);
    store = new TestStore(StoreOptions.at(directory).withNetwork(create.chat()), RecordFactory.NOW);
    ScriptedGroup roster = new ScriptedGroup(store, create);
    roster.accepted(roster.add(ben, mallory, Role.MEMBER, Terms.NONE));
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void a_key_publishes_half_a_megabyte_of_identities_a_day() {
    assertThat(countAccepted(100, () -> identity(mallory))).isBetween(55L, 60L);

    assertThat(store.local(identity(ben)).refusal()).isNull();
    assertThat(store.local(readMark()).refusal()).isNull();
    assertThat(store.replica(identity(mallory).withHlc(Hlc.of(store.nowMs, 0))).refusal()).isNull();
    store.nowMs += Hlc.DAY_MS;
    assertThat(countAccepted(100, () -> identity(mallory))).isBetween(50L, 60L);
  }

  @Test
  @Tag("slow")
  void a_key_publishes_five_megabytes_of_read_positions_a_day() {
    assertThat(countAccepted(11_000, this::readMark)).isBetween(9_000L, 10_000L);

    assertThat(store.local(identity(mallory)).refusal()).isNull();
  }

  @Test
  @Tag("slow")
  void a_key_sends_a_hundred_megabytes_of_messages_a_day() {
    Bytes control = Bytes.of(new byte[40_000]);
    Supplier<SignedRecord> message =
        () -> Message.dialog(ben, 3, "", control, RecordFactory.signed(mallory, ++store.nowMs));

    assertThat(countAccepted(2_600, message)).isBetween(2_400L, 2_500L);

    assertThat(store.local(message.get()).refusal()).isEqualTo(Refusal.TOO_MANY_MESSAGES);
    store.nowMs += 60_000;
    assertThat(store.local(message.get()).refusal()).isNull();
  }

  private long countAccepted(int attempts, Supplier<SignedRecord> records) {
    return Stream.generate(records)
        .limit(attempts)
        .filter(record -> store.local(record).refusal() == null)
        .count();
  }

  private Identity identity(Address author) {
    return Identity.of(
        Bytes.of(new byte[Limits.BLOB_BYTES]), RecordFactory.signed(author, ++store.nowMs));
  }

  private ReadMark readMark() {
    return ReadMark.of(
        Ids.dmChat(mallory, ben),
        Hlc.of(store.nowMs, 0),
        RecordFactory.signed(mallory, ++store.nowMs));
  }
}
