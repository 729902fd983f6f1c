package dev.parley.libp2p.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The attack: many connections fill their buffers, each within its own limit. The answer: all
/// connections share one budget, and those that hold it for longest lose their streams.
class ManyConnectionsAttackTest {

  private static final String PROTOCOL = "/files/1.0.0";
  private static final int BUDGET = 4 << 20;
  private static final int WINDOW = 256 << 10;
  private static final int LONG_ANSWER = 4 << 20;

  private final SimHosts hosts = new SimHosts(10);
  private final Set<Stream> open = new HashSet<>();
  private int lastHost;
  private Host victim = victim(BUDGET);

  @Test
  void unread_bytes_of_all_connections_stay_within_the_budget() {
    victim.handle(PROTOCOL, StreamLimits.DEFAULT, this::track);

    streams(10, 8).forEach(stream -> stream.write(bytes(WINDOW)));
    hosts.time.run(2_000);

    assertThat(open).hasSizeBetween(BUDGET / WINDOW / 2, BUDGET / WINDOW);
  }

  @Test
  void unsent_bytes_of_all_connections_stay_within_the_budget() {
    victim.handle(PROTOCOL, StreamLimits.DEFAULT, stream -> track(stream).write(bytes(2 * WINDOW)));

    streams(10, 8);
    hosts.time.run(2_000);

    assertThat(open).hasSizeBetween(1, BUDGET / WINDOW);
  }

  @Test
  void a_peer_that_reads_is_served_although_it_holds_more_than_each_attacker() {
    victim.handle(PROTOCOL, StreamLimits.DEFAULT, this::track);
    streams(20, 1).forEach(stream -> stream.write(bytes(WINDOW)));
    hosts.time.run(2_000);
    victim.handle("/long/1.0.0", StreamLimits.DEFAULT, stream -> stream.write(bytes(LONG_ANSWER)));
    long[] read = {0};

    open(peer(), "/long/1.0.0").handler(chunk -> read[0] += chunk.length());

    hosts.until(() -> read[0] == LONG_ANSWER);
  }

  @Test
  void long_answers_wait_for_slow_readers() {
    victim = victim(15 << 20);
    victim.handle(PROTOCOL, StreamLimits.DEFAULT, stream -> stream.write(bytes(LONG_ANSWER)));
    List<Stream> streams = streams(8, 1);
    hosts.time.run(5_000);
    long[] read = {0};

    streams.forEach(stream -> stream.handler(chunk -> read[0] += chunk.length()));

    hosts.until(() -> read[0] == 8L * LONG_ANSWER);
  }

  @Test
  void windows_grow_no_further_than_the_budget_can_hold() {
    long[] read = {0};
    victim.handle(
        PROTOCOL,
        StreamLimits.DEFAULT,
        stream -> track(stream).handler(chunk -> read[0] += chunk.length()));
    streams(4, 1).forEach(stream -> stream.write(bytes(8 << 20)));
    hosts.until(() -> read[0] > 12 << 20);

    open.forEach(Stream::pause);
    hosts.time.run(2_000);

    assertThat(open).hasSize(4);
  }

  private Host victim(long budget) {
    return hosts.host(
        ++lastHost,
        options -> options.withLimits(OptionsEditor.with(options.limits(), "hostMemory", budget)));
  }

  private Stream track(Stream stream) {
    open.add(stream);
    return stream.closeHandler(_ -> open.remove(stream));
  }

  /// Streams to the victim that nobody reads yet.
  private List<Stream> streams(int peers, int each) {
    List<Stream> streams = new ArrayList<>();
    for (int i = 0; i < peers; i++) {
      Host peer = peer();
      for (int j = 0; j < each; j++) {
        streams.add(open(peer, PROTOCOL));
      }
    }
    return streams;
  }

  private Host peer() {
    Host peer = hosts.host(++lastHost);
    hosts.connect(peer, victim);
    return peer;
  }

  private Stream open(Host peer, String protocol) {
    return hosts.await(peer.open(victim.peerId(), protocol));
  }

  private static Buffer bytes(int length) {
    return Buffer.buffer(new byte[length]);
  }
}
