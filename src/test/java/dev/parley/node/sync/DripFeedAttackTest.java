package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.ShortDigests;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Strangers dial a node and take turns to feed it just enough new records to keep its attention.
@Tag("slow")
class DripFeedAttackTest {

  private static final int MESSAGES = 1_100;
  private static final int STRANGERS = 4;
  private static final int DRIP = 20;

  @TempDir Path directory;

  private SyncAttack attack;
  private int dripped;

  @BeforeEach
  void start() {
    attack = new SyncAttack(directory, MESSAGES);
    for (int i = 0; i < STRANGERS; i++) {
      Host stranger = attack.network.stranger();
      new Impostor(stranger, new MemoryReplica(0), this::drip);
      attack.network.connect(stranger, attack.victim.host());
    }
    attack.network.run(10 * SyncAttack.SECOND);
    assertThat(attack.held()).isPositive();
  }

  @AfterEach
  void close() {
    attack.close();
  }

  @Test
  void a_peer_that_the_node_has_dialled_is_asked_at_once() {
    attack.meetHonest();
    attack.network.run(5 * SyncAttack.SECOND);
    assertHasHonestMessages();
  }

  @Test
  void a_peer_that_has_dialled_the_node_pushes_what_the_node_does_not_fetch() {
    attack.network.connect(attack.honest.host(), attack.victim.host());
    attack.network.run(80 * SyncAttack.SECOND);
    assertHasHonestMessages();
    assertThat(attack.honest.peers().sync().state().pushed()).isEqualTo(MESSAGES);
  }

  private void assertHasHonestMessages() {
    Set<Bytes> held = new HashSet<>(attack.victim.export(Domain.MESSAGES));
    assertThat(attack.messages).allMatch(one -> held.contains(Bytes.of(RecordCodec.encode(one))));
  }

  /// Claims many messages in every range, and sends a few of them every three seconds.
  private Future<SyncResponse> drip(SyncRequest<?> request, SyncResponse truth) {
    if (request instanceof SyncRequest.Digests asked && asked.domain() == Domain.MESSAGES) {
      RangeDigest many = new RangeDigest(100_000, Bytes.of(new byte[ShortDigests.LENGTH]));
      return Future.succeededFuture(
          new SyncResponse.Digests(Collections.nCopies(asked.ranges().size(), many)));
    }
    if (!(request instanceof SyncRequest.Scan scan)) {
      return Future.succeededFuture(truth);
    }
    long first = Hlc.physicalMs(ByteBuffer.wrap(Range.bytes(scan.range().from())).getLong()) + 1;
    List<byte[]> records = new ArrayList<>();
    for (int i = 0; i < DRIP; i++) {
      records.add(RecordCodec.encode(attack.message("drip " + dripped++, first + i)));
    }
    Promise<SyncResponse> later = Promise.promise();
    attack
        .victim
        .host()
        .loop()
        .schedule(
            3 * SyncAttack.SECOND, () -> later.complete(new SyncResponse.Records(records, true)));
    return later.future();
  }
}
