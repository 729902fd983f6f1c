package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.sketch.Symbols;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Peers that always say that there is more.
@Tag("slow")
class EndlessPagingAttackTest {

  private static final int MESSAGES = 100;

  /// A session of two minutes over a line on which an answer takes some twenty milliseconds.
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
  void the_same_records_over_and_over_end_the_session() {
    List<byte[]> same = List.of(RecordCodec.encode(attack.messages.getFirst()));
    meet((_, truth) -> more(truth, same));
    theSessionsEnd();
  }

  @Test
  void answers_without_records_end_the_session() {
    meet((_, truth) -> more(truth, List.of()));
    theSessionsEnd();
  }

  @Test
  void a_stream_that_continues_forever_ends_the_session() {
    int[] written = {0};
    long ts = attack.messages.getFirst().signed().originTs();
    meet((_, truth) -> {
      byte[] next = RecordCodec.encode(attack.message("more " + written[0]++, ts + written[0]));
      return more(truth, List.of(next));
    });
    theSessionsEnd();
  }

  @Test
  void a_sketch_that_never_decodes_ends_the_session() {
    attack.victim.hold(attack.messages.subList(0, MESSAGES / 2));
    meet((request, truth) ->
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

  private void meet(BiFunction<SyncRequest<?>, SyncResponse, SyncResponse> lie) {
    liar = attack.impostor(Impostor.Lie.of(lie));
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
