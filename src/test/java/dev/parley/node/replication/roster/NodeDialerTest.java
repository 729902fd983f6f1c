package dev.parley.node.replication.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.sim.SimSwarm;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeDialerTest {

  private static final long MINUTE = 60_000;

  private final SimSwarm swarm = new SimSwarm(1).start(3);
  private final Host host = swarm.host(0);
  private final SimSwarm.Node answering = swarm.node(1);

  NodeDialerTest() {
    NodeDialer dialer = new NodeDialer(host);
    var wanted = Map.of(swarm.node(2).peerId(), Set.of(answering.address().withoutPeer()));
    host.loop().every(1_000, () -> dialer.dial(wanted));
  }

  private long dialsInNextMinute() {
    long before = host.stats().dialsFailed();
    swarm.run(MINUTE);
    return host.stats().dialsFailed() - before;
  }

  @Test
  void an_address_at_which_another_node_answers_is_dialled_without_backoff_for_a_while() {
    assertThat(dialsInNextMinute()).isGreaterThan(25);

    swarm.run(10 * MINUTE);

    assertThat(dialsInNextMinute()).isBetween(1L, 4L);
  }

  @Test
  void an_address_at_which_nobody_answers_is_dialled_with_backoff() {
    swarm.crash(answering);

    assertThat(dialsInNextMinute()).isBetween(1L, 10L);
  }
}
