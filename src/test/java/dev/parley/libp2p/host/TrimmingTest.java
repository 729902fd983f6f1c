package dev.parley.libp2p.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.ConnectionLimits;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.keys.PeerId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What stays when there are too many connections.
class TrimmingTest {

  private static final String TALK = "/talk/1.0.0";

  private final SimHosts hosts = new SimHosts(6);
  private final Host busy =
      hosts.host(
          1, options -> options.withLimits(ConnectionLimits.DEFAULT.withConnections(3, 6, 20)));
  private final List<Host> others = new ArrayList<>();

  @Test
  void above_the_high_watermark_connections_are_closed_down_to_the_low_watermark() {
    connect(6);
    hosts.time.run(30_000);
    assertThat(busy.connections()).hasSize(6);

    connect(1);
    hosts.time.run(1_000);

    assertThat(busy.connections()).hasSize(3);
    assertThat(busy.stats().trimmed()).isEqualTo(4);
  }

  @Test
  void new_connections_get_a_grace_period() {
    connect(8);
    assertThat(busy.connections()).hasSize(8);

    hosts.time.run(30_000);

    assertThat(busy.connections()).hasSize(3);
  }

  @Test
  void protected_peers_stay() {
    connect(6);
    for (int i = 0; i < 4; i++) {
      busy.protect(others.get(i).peerId(), "mesh");
      busy.protect(others.get(i).peerId(), "friend");
      busy.unprotect(others.get(i).peerId(), "friend");
    }
    busy.protect(others.get(4).peerId(), "gone");
    busy.unprotect(others.get(4).peerId(), "gone");
    hosts.time.run(30_000);

    connect(1);
    hosts.time.run(30_000);

    assertThat(peers()).contains(id(0), id(1), id(2), id(3)).doesNotContain(id(4), id(5));
  }

  @Test
  void connections_without_streams_are_closed_first() {
    busy.handle(TALK, StreamLimits.DEFAULT, stream -> stream.handler(_ -> {}));
    connect(6);
    for (int i = 0; i < 2; i++) {
      hosts.await(others.get(i).open(busy.peerId(), TALK));
    }
    hosts.time.run(30_000);

    connect(1);
    hosts.time.run(1_000);

    assertThat(peers()).containsExactly(id(0), id(1), id(6));
  }

  @Test
  void least_recently_used_connections_are_closed_first() {
    busy.handle(TALK, StreamLimits.DEFAULT, stream -> stream.handler(_ -> {}));
    connect(6);
    hosts.time.run(30_000);
    for (int i = 0; i < 2; i++) {
      Stream stream = hosts.await(others.get(i).open(busy.peerId(), TALK));
      hosts.time.run(1_000);
      stream.reset();
    }

    connect(1);
    hosts.time.run(1_000);

    assertThat(peers()).containsExactly(id(0), id(1), id(6));
  }

  private void connect(int count) {
    for (int i = 0; i < count; i++) {
      Host other = hosts.host(10 + others.size());
      others.add(other);
      hosts.connect(other, busy);
      hosts.time.run(100);
    }
  }

  private PeerId id(int index) {
    return others.get(index).peerId();
  }

  private List<PeerId> peers() {
    return busy.connections().stream().map(Connection::remotePeer).toList();
  }
}
