package dev.parley.libp2p.kad;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Stream;
import dev.parley.libp2p.sim.SimSwarm;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Peers send all but the last byte of long messages, on many streams.
class PartialMessageAttackTest {

  private final SimSwarm cluster = new SimSwarm(12);
  private final KadNetwork network = new KadNetwork(cluster).start(3);
  private final SimSwarm.Node victim = cluster.node(1);

  @Test
  void partial_requests_stay_within_a_budget_and_others_are_answered() {
    List<RequestStream> streams = new ArrayList<>();
    for (int peer = 0; peer < 3; peer++) {
      SimSwarm.Node mallory = network.startStranger();
      for (int i = 0; i < 20; i++) {
        streams.add(RequestStream.open(cluster, mallory, victim).write(partial(16 << 10)));
      }
    }
    RequestStream honest = RequestStream.open(cluster, cluster.node(2), victim);
    honest.ask(KademliaMessage.findNode(victim.peerId().bytes()));
    cluster.run(1_000);

    assertThat(streams).filteredOn(one -> !one.closed).hasSize(32);
    assertThat(honest.answers).hasSize(1);
  }

  @Test
  void partial_messages_after_an_answer_stay_within_a_budget() {
    Set<Stream> open = new HashSet<>();
    Liar liar =
        Liar.doing(
            network.startStranger(),
            (stream, _) -> {
              open.add(stream.closeHandler(_ -> open.remove(stream)));
              stream.write(Buffer.buffer(RequestStream.frame(Liar.telling(List.of()))));
              stream.write(Buffer.buffer(partial(KademliaMessage.MAX_READ)));
            });
    cluster.await(victim.host().connect(liar.node.address()));
    cluster.run(12_000);
    liar.asked = 0;

    for (int i = 0; i < 20; i++) {
      network.kad(victim).closest(network.anyName());
    }
    cluster.run(3_000);

    assertThat(liar.asked).isGreaterThan(12);
    assertThat(open).hasSizeBetween(1, 8);
  }

  private static byte[] partial(int length) {
    byte[] frame = RequestStream.frame(new byte[length]);
    return Arrays.copyOf(frame, frame.length - 1);
  }
}
