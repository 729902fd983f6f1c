package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.sketch.Symbols;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.sync.Fingerprint;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Peers that always say that there is more. */
@Tag("slow")
class EndlessPagingAttackTest {

  private static final int MESSAGES = 100;

  /** A session of two minutes over a line on which an answer takes some twenty milliseconds. */
  private static final int MOST_REQUESTS = 6_000;

  @TempDir Path directory;

  private SyncAttack attack;
  private Impostor liar;

  @BeforeEach
  void start() {
    attack = new SyncAttack(directory, MESSAGES);
  }

  @AfterEach
  void close() {
    attack.close();
  }

  @Test
  void endless_items_end_the_session() {
    meet(
        SyncProtocol.TREES,
        (request, truth) ->
            truth instanceof SyncResponse.Items found
                ? new SyncResponse.Items(found.items(), true)
                : truth);
    theSessionsEnd();
  }

  @Test
  void items_of_buckets_that_nobody_asked_for_end_the_session() {
    List<byte[]> strange = new ArrayList<>();
    for (int i = 0; i < SyncCodec.MAX_ITEMS; i++) {
      byte[] item = new byte[Fingerprint.ITEM_LENGTH];
      ByteBuffer.wrap(item).putInt(i << 16 | i);
      strange.add(item);
    }
    meet(
        SyncProtocol.TREES,
        (request, truth) ->
            truth instanceof SyncResponse.Items ? new SyncResponse.Items(strange, false) : truth);
    attack.network.run(10 * SyncAttack.SECOND);
    assertThat(lastSession()).contains("of other buckets");
    theHonestPeerIsAsked();
  }

  @Test
  void endless_records_in_version_1_end_the_session() {
    meet(
        SyncProtocol.TREES,
        (request, truth) ->
            truth instanceof SyncResponse.Records
                ? new SyncResponse.Records(List.of(), true)
                : truth);
    theSessionsEnd();
  }

  @Test
  void thousands_of_answers_of_version_1_do_not_overflow_the_stack() {
    int records = 6_000;
    MemoryReplica full = new MemoryReplica(attack.network.nowMs());
    MemoryReplica empty = new MemoryReplica(attack.network.nowMs());
    for (int i = 0; i < records; i++) {
      full.add(RangeSyncTest.message(i, attack.network.nowMs() - SyncAttack.MINUTE));
    }
    // Each answer has one record, and all of them are asked for in a few requests for items.
    SyncChannel oneByOne = new CountedChannel(TestSessions.server(full, new Random(1), 1));
    Future<SyncReport> done =
        new TreeSync(empty, oneByOne, Domain.MESSAGES, SessionStats.Listener.NONE).run();
    assertThat(done.result().fetched().stored()).isEqualTo(records);
  }

  @Test
  void the_same_records_over_and_over_end_the_session() {
    List<byte[]> same = List.of(RecordCodec.encode(attack.messages.get(0)));
    meet(SyncProtocol.RANGES, (request, truth) -> more(truth, same));
    theSessionsEnd();
  }

  @Test
  void answers_without_records_end_the_session() {
    meet(SyncProtocol.RANGES, (request, truth) -> more(truth, List.of()));
    theSessionsEnd();
  }

  @Test
  void a_stream_that_continues_forever_ends_the_session() {
    int[] written = {0};
    long ts = attack.messages.get(0).signed().originTs();
    meet(
        SyncProtocol.RANGES,
        (request, truth) -> {
          byte[] next = RecordCodec.encode(attack.message("more " + written[0]++, ts + written[0]));
          return more(truth, List.of(next));
        });
    theSessionsEnd();
  }

  @Test
  void a_sketch_that_never_decodes_ends_the_session() {
    attack.victim.hold(attack.messages.subList(0, MESSAGES / 2));
    meet(
        SyncProtocol.RANGES,
        (request, truth) ->
            request instanceof SyncRequest.Sketch asked ? unsolvable(asked) : truth);
    theSessionsEnd();
  }

  private static SyncResponse more(SyncResponse truth, List<byte[]> records) {
    return truth instanceof SyncResponse.Records found && !found.records().isEmpty()
        ? new SyncResponse.Records(records, true)
        : truth;
  }

  private static SyncResponse unsolvable(SyncRequest.Sketch asked) {
    Symbols symbols = new Symbols(asked.count());
    for (int i = 0; i < asked.count(); i++) {
      symbols.add(i, asked.from() + i, 0, 1_000_000);
    }
    return new SyncResponse.Sketch(symbols.encode());
  }

  private void meet(String version, BiFunction<SyncRequest<?>, SyncResponse, SyncResponse> lie) {
    liar = attack.impostor(version, Impostor.Lie.of(lie));
  }

  private void theSessionsEnd() {
    attack
        .network
        .cluster()
        .until("the session ends", 3 * SyncAttack.MINUTE, () -> !lastSession().isEmpty());
    assertThat(liar.requests()).isLessThan(MOST_REQUESTS);
    theHonestPeerIsAsked();
  }

  private String lastSession() {
    return attack.network.cluster().nodes().stream()
        .map(node -> attack.victim.peers().sync().lastSessionWith(node.peerId()))
        .filter(ended -> !ended.isEmpty())
        .findFirst()
        .orElse("");
  }

  private void theHonestPeerIsAsked() {
    attack.meetHonest();
    attack.network.run(30 * SyncAttack.SECOND);
    assertThat(attack.victim.export(Domain.MESSAGES))
        .containsAll(attack.honest.export(Domain.MESSAGES));
  }
}
