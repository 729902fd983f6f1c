package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.node.RecordSigner;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.gossip.RecordGossip;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.node.peers.SimulatedPeers;
import dev.parley.node.replication.verification.RecordStore;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Ids;
import dev.parley.protocol.RawCbor;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// When nodes compare themselves, and that they hold the same afterwards.
class SyncTest {

  private static final long MINUTE = 60_000;

  /// The latest that a session begins after a connection, with the handshakes around it.
  private static final long GREETING = 1_000;

  @TempDir Path directory;

  private PeerNetwork network;
  private Peer first;
  private Peer second;
  private RecordSigner alice;
  private RecordSigner bob;

  @BeforeEach
  void start() {
    network = new PeerNetwork(directory, 1);
    first = network.start();
    second = network.start();
    alice = first.author(1);
    bob = first.author(2);
  }

  @AfterEach
  void close() {
    network.close();
  }

  @Test
  void records_of_each_domain_reach_a_peer_that_comes_later() {
    first.write(message("hello"));
    first.write(alice.create("a group", network.nowMs()));
    first.write(alice.identity("key", network.nowMs()));
    first.write(alice.read(Ids.dmChat(alice.address(), bob.address()), 7, network.nowMs()));
    first.write(alice.file(bob.address(), RecordFactory.fileId(1), 1_040, network.nowMs()));
    network.run(MINUTE).connectAll().run(2 * GREETING);
    for (Domain domain : Domain.values()) {
      assertThat(second.export(domain)).hasSize(1).isEqualTo(first.export(domain));
    }
  }

  @Test
  void sync_continues_after_the_preparation_of_a_session_has_thrown() {
    AtomicInteger sessions = new AtomicInteger();
    Sync sync = second.peers().sync();
    sync.beforeEachSession(_ -> {
      if (sessions.getAndIncrement() == 0) {
        throw new IllegalStateException("a bug");
      }
      return Future.succeededFuture();
    });

    network.connectAll().run(3 * SimulatedPeers.TICK_MILLIS);

    assertThat(sync.lastSessionWith(first.host().peerId())).isEqualTo("equal");
  }

  @Test
  void both_sides_pull_their_missing_records_after_connecting() {
    for (int i = 0; i < 300; i++) {
      first.write(message("first " + i));
      second.write(message("second " + i));
    }
    network.run(MINUTE).connectAll().run(GREETING);
    assertThat(first.export(Domain.MESSAGES)).hasSize(600);
    assertThat(second.export(Domain.MESSAGES)).isEqualTo(first.export(Domain.MESSAGES));
  }

  @ParameterizedTest
  @CsvSource({"300, 0", "300, 1", "300, 2", "1500, 1"})
  void a_gap_is_transferred_once_whoever_has_dialled(int gap, int dialled) {
    List<Message> messages =
        IntStream.range(0, gap).mapToObj(i -> RecordSigner.stamped(message("text " + i))).toList();
    first.hold(messages);
    second.hold(messages);
    network.run(MINUTE).connectAll();
    // A slow store makes the sessions overlap.
    Peer late = network.withSeam(this::slowStore).start();

    for (int i = 1; i >= 0; i--) {
      Host other = network.peer(i).host();
      if (i < dialled) {
        network.connect(late.host(), other);
      } else {
        network.connect(other, late.host());
      }
      network.run(300);
    }
    network.run(MINUTE);

    assertThat(late.verifier().received()).isEqualTo(new NetworkState.Received(gap, 0));
    assertThat(late.peers().sync().state().stored()).isEqualTo(gap);
  }

  private RecordStore slowStore(RecordStore store) {
    return (RecordStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {RecordStore.class},
            (_, method, arguments) -> {
              if (!method.getName().equals("submit")) {
                return method.invoke(store, arguments);
              }
              Promise<Void> written = Promise.promise();
              first.host().loop().schedule(800, written::complete);
              List<SignedRecord> records =
                  ((List<?>) arguments[0]).stream().map(SignedRecord.class::cast).toList();
              return written.future().compose(_ -> store.submit(records));
            });
  }

  @Test
  void a_record_that_the_writer_fails_on_is_retried_without_a_loop_and_stops_no_other() {
    List<Message> messages =
        IntStream.range(0, 300).mapToObj(i -> RecordSigner.stamped(message("text " + i))).toList();
    first.hold(messages);
    AtomicInteger attempts = new AtomicInteger();
    Peer late = network.withSeam(store -> failingOn(messages.get(7), attempts, store)).start();

    network.run(MINUTE).connect(late.host(), first.host());
    network.run(10 * MINUTE);

    assertThat(late.export(Domain.MESSAGES)).hasSize(299);
    // Both nodes start a session at each tick.
    long ticks = 10 * MINUTE / SimulatedPeers.TICK_MILLIS;
    assertThat((long) attempts.get()).isBetween(2L, 3 * ticks);
    assertThat(late.host().connection(first.host().peerId())).isNotNull();
    assertThat(late.peers().sync().state().refused()).isZero();
  }

  private RecordStore failingOn(SignedRecord bad, AtomicInteger attempts, RecordStore store) {
    return (RecordStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {RecordStore.class},
            (_, method, arguments) -> {
              if (!method.getName().equals("submit")) {
                return method.invoke(store, arguments);
              }
              List<Outcome> outcomes = new ArrayList<>();
              for (Object one : (List<?>) arguments[0]) {
                SignedRecord record = (SignedRecord) one;
                if (record.key().equals(bad.key())) {
                  attempts.incrementAndGet();
                  outcomes.add(Outcome.refused(bad.key(), Refusal.INTERNAL));
                } else {
                  outcomes.addAll(store.submit(List.of(record)).result());
                }
              }
              return Future.succeededFuture(outcomes);
            });
  }

  @Test
  void pushed_records_are_counted() {
    Host stranger = network.stranger();
    network.connect(stranger, first.host());
    List<byte[]> records = List.of(RecordCodec.encode(RecordSigner.stamped(message("hello"))));

    for (int i = 0; i < 2; i++) {
      network
          .cluster()
          .await(
              HostileAsker.push(
                  stranger, stranger.connection(first.host().peerId()), Domain.MESSAGES, records));
    }

    assertThat(first.peers().sync().state().stored()).isEqualTo(1);
    assertThat(first.verifier().received()).isEqualTo(new NetworkState.Received(1, 1));
  }

  @Test
  void a_record_that_comes_by_gossip_and_by_sync_is_checked_once() {
    Message message = RecordSigner.stamped(message("hello"));
    first.hold(List.of(message));
    network.run(MINUTE);
    Host stranger = network.stranger();
    Topic topic = PeerNetwork.tattle(stranger, RecordGossip.COMMANDS).getFirst();
    network.connect(stranger, second.host());
    network.run(5_000);
    network.connect(second.host(), first.host());
    topic.publish(put(message));
    network.run(MINUTE);
    assertThat(second.export(Domain.MESSAGES)).hasSize(1);
    assertThat(second.verifier().signatureChecks()).isEqualTo(1);
  }

  @Test
  void peers_in_sync_are_compared_periodically() {
    Impostor other = equalPeer();
    network.run(10 * MINUTE);
    List<Long> pauses = new ArrayList<>();
    for (int i = 2; i < other.sessions().size(); i++) {
      pauses.add(other.sessions().get(i) - other.sessions().get(i - 1));
    }
    assertThat(pauses).hasSizeBetween(90, 170).allMatch(pause -> pause > 3_500 && pause < 6_600);
    assertThat(pauses.stream().distinct().count()).isGreaterThan(50);
  }

  @Test
  void a_new_peer_is_compared_at_once() {
    Impostor other = equalPeer();
    network.run(GREETING);
    assertThat(other.sessions()).hasSize(1);
  }

  @Test
  void a_session_that_brought_something_is_followed_by_another_at_once() {
    MemoryReplica replica = new MemoryReplica(network.nowMs());
    replica.add(RecordSigner.stamped(message("hello")));
    network.run(MINUTE);
    Impostor other = peer(replica);
    network.run(GREETING);
    assertThat(first.export(Domain.MESSAGES)).hasSize(1);
    assertThat(other.sessions()).hasSize(2);
  }

  @Test
  void a_node_knows_when_it_was_last_in_sync_with_a_peer() {
    assertThat(first.peers().sync().isCatchingUp()).isFalse();
    network.connectAll();
    network.cluster().until("a peer came", GREETING, first.peers().sync()::isCatchingUp);
    network.run(MINUTE);
    assertThat(first.peers().sync().isCatchingUp()).isFalse();
    assertThat(first.peers().sync().domainsOf(second.host().peerId()))
        .hasSize(Domain.values().length)
        .allMatch(domain -> domain.equalAt() > 0);
  }

  private Impostor equalPeer() {
    return peer(new MemoryReplica(network.nowMs()));
  }

  private Impostor peer(MemoryReplica replica) {
    Host host = network.stranger();
    Impostor impostor = new Impostor(host, replica, Impostor.Lie.NONE);
    network.connect(first.host(), host);
    return impostor;
  }

  private Message message(String text) {
    return alice.message(bob.address(), text, network.nowMs());
  }

  private static Buffer put(Message message) {
    byte[] encoded = RecordCodec.encode(message);
    return Buffer.buffer(new RawCbor(1_024).map(1).text("PutMessage").raw(encoded).toArray());
  }
}
