package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.RecordSigner;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.sketch.Symbols;
import dev.parley.node.sync.wire.ShortDigests;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.sync.RangeDigest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Peers whose answers are not what they should be.
@Tag("slow")
class PoisonedAnswerAttackTest {

  private static final int MESSAGES = 100;

  @TempDir Path directory;

  private final Random random = new Random(1);
  private SyncAttack attack;

  @BeforeEach
  void start() {
    attack = new SyncAttack(directory, MESSAGES);
  }

  @AfterEach
  void close() {
    attack.close();
  }

  @Test
  void forged_records_are_not_stored() {
    byte[] forged = RecordCodec.encode(RecordSigner.forged(attack.messages.getFirst()));
    attack.impostor(records(truth -> Collections.nCopies(truth.size(), forged)));
    attack.network.run(10 * SyncAttack.SECOND);
    assertThat(attack.held()).isZero();
    assertThat(attack.victim.peers().sync().state().refused()).isPositive();
    theHonestPeerIsStillAsked();
  }

  @Test
  void valid_records_among_forged_ones_are_kept() {
    byte[] forged = RecordCodec.encode(RecordSigner.forged(attack.messages.getFirst()));
    attack.impostor(records(truth -> with(truth.subList(1, truth.size()), forged)));
    attack.network.run(2 * SyncAttack.SECOND);
    assertThat(attack.held()).isEqualTo(MESSAGES - 1);
    assertThat(attack.victim.peers().sync().state().refused()).isPositive();
    theHonestPeerIsStillAsked();
  }

  @Test
  void records_of_another_domain_are_not_stored() {
    SignedRecord identity =
        RecordSigner.stamped(attack.alice.identity("key", attack.network.nowMs()));
    byte[] other = RecordCodec.encode(identity);
    attack.impostor(records(truth -> Collections.nCopies(truth.size(), other)));
    attack.network.run(10 * SyncAttack.SECOND);
    for (Domain domain : Domain.values()) {
      assertThat(attack.victim.export(domain)).isEmpty();
    }
    assertThat(attack.victim.peers().sync().state().refused()).isPositive();
    theHonestPeerIsStillAsked();
  }

  @Test
  void malformed_records_are_not_stored() {
    byte[] noise = new byte[300];
    random.nextBytes(noise);
    attack.impostor(records(truth -> Collections.nCopies(truth.size(), noise)));
    attack.network.run(10 * SyncAttack.SECOND);
    assertThat(attack.held()).isZero();
    assertThat(attack.victim.peers().sync().state().refused()).isPositive();
    theHonestPeerIsStillAsked();
  }

  @Test
  void records_that_nobody_asked_for_lead_to_no_loop() {
    List<byte[]> others = new ArrayList<>();
    for (int i = 0; i < MESSAGES; i++) {
      Message other = attack.message("other " + i, attack.messages.get(i).signed().originTs());
      others.add(RecordCodec.encode(other));
    }
    Impostor liar = attack.impostor(records(truth -> others.subList(0, truth.size())));
    attack.network.run(20 * SyncAttack.SECOND);
    assertThat(liar.sessions()).hasSizeLessThan(SyncAttack.SESSIONS_IN_TEN_MINUTES / 10);
    theHonestPeerIsStillAsked();
  }

  @Test
  void inconsistent_symbols_only_end_the_session() {
    Impostor liar =
        attack.impostor(
            Impostor.Lie.of((request, truth) ->
                request instanceof SyncRequest.Sketch asked ? noise(asked.count()) : truth));
    attack.victim.hold(attack.messages.subList(0, MESSAGES / 2));
    attack.network.run(20 * SyncAttack.SECOND);
    assertThat(attack.held()).isEqualTo(MESSAGES / 2);
    assertThat(liar.requests()).isLessThan(2_000);
    assertThat(liar.sessions()).hasSizeLessThan(SyncAttack.SESSIONS_IN_TEN_MINUTES / 10);
    theHonestPeerIsStillAsked();
  }

  @Test
  void false_digests_cause_no_loop() {
    attack.victim.hold(attack.messages);
    Impostor liar =
        attack.impostor(
            Impostor.Lie.of(
                (_, truth) -> truth instanceof SyncResponse.Digests found ? lie(found) : truth));
    attack.network.run(10 * SyncAttack.MINUTE);
    assertThat(attack.held()).isEqualTo(MESSAGES);
    assertThat(liar.sessions()).hasSizeLessThan(SyncAttack.SESSIONS_IN_TEN_MINUTES);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 100_000, Long.MAX_VALUE})
  void impossible_counts_do_no_harm(long count) {
    attack.victim.hold(attack.messages.subList(0, 1));
    attack.impostor(
        Impostor.Lie.of((_, truth) ->
            truth instanceof SyncResponse.Digests found
                ? new SyncResponse.Digests(
                    Collections.nCopies(found.digests().size(), new RangeDigest(count, digest())))
                : truth));
    attack.network.run(SyncAttack.MINUTE);
    theHonestPeerIsStillAsked();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, Long.MAX_VALUE})
  void an_impossible_hello_does_no_harm(long moment) {
    attack.impostor(
        Impostor.Lie.of((_, truth) ->
            truth instanceof SyncResponse.Hello hello
                ? new SyncResponse.Hello(hello.nonce(), moment, moment)
                : truth));
    attack.network.run(SyncAttack.MINUTE);
    theHonestPeerIsStillAsked();
  }

  private void theHonestPeerIsStillAsked() {
    attack.meetHonest();
    attack.network.run(20 * SyncAttack.SECOND);
    assertThat(attack.victim.export(Domain.MESSAGES))
        .containsAll(attack.honest.export(Domain.MESSAGES));
  }

  private static Impostor.Lie records(UnaryOperator<List<byte[]>> poison) {
    return Impostor.Lie.of((_, truth) -> poisoned(truth, poison));
  }

  private static SyncResponse poisoned(SyncResponse truth, UnaryOperator<List<byte[]>> poison) {
    return truth instanceof SyncResponse.Records found && !found.records().isEmpty()
        ? new SyncResponse.Records(poison.apply(found.records()), found.more())
        : truth;
  }

  private static List<byte[]> with(List<byte[]> records, byte[] more) {
    List<byte[]> all = new ArrayList<>(records);
    all.add(more);
    return all;
  }

  private SyncResponse.Sketch noise(int count) {
    Symbols symbols = new Symbols(count);
    for (int i = 0; i < count; i++) {
      symbols.add(i, random.nextLong(), random.nextInt(), 1 + random.nextInt(1_000));
    }
    return new SyncResponse.Sketch(symbols.encode());
  }

  private SyncResponse.Digests lie(SyncResponse.Digests truth) {
    return new SyncResponse.Digests(
        truth.digests().stream().map(one -> new RangeDigest(one.count() + 1, digest())).toList());
  }

  private Bytes digest() {
    byte[] digest = new byte[ShortDigests.LENGTH];
    random.nextBytes(digest);
    return Bytes.of(digest);
  }
}
