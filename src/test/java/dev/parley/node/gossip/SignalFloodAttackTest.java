package dev.parley.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.node.bus.network.NetworkState.Signals;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.protocol.Hash;
import dev.parley.protocol.RawCbor;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A peer that floods typing signals gets few of them through, and only forgeries cost it score.
class SignalFloodAttackTest {

  private final SigningKey alice = SigningKey.random();
  private final List<Signal> heardBehind = new ArrayList<>();
  private GossipAttack attack;
  private Topic signals;

  @BeforeEach
  void connect(@TempDir Path directory) {
    attack = new GossipAttack(directory);
    Host flooder = attack.network.stranger();
    signals = PeerNetwork.tattle(flooder, SignalGossip.TOPIC).getFirst();
    attack.network.connect(flooder, attack.victim.host());
    attack.network.run(5 * GossipAttack.SECOND);
    attack.behind.peers().gossip().signals().handler(heardBehind::add);
  }

  @AfterEach
  void close() {
    attack.close();
  }

  private Signal signal(SigningKey key, long ts) {
    return signal(key, ts, key.sign(SigningString.PLAIN, signal(key, ts, null).signingString()));
  }

  private Signal signal(SigningKey key, long ts, Signature signature) {
    Signed signed =
        new Signed(key.address(), ts, attack.behind.name(), SigningString.PLAIN, signature, 0);
    return Signal.group(Hash.of(new byte[32]), signed);
  }

  private void tell(Signal signal) {
    signals.publish(Buffer.buffer(SignalGossip.encode(signal)));
  }

  private Signals counted() {
    attack.network.run(GossipAttack.SECOND);
    return attack.state().signals();
  }

  @Test
  void a_signal_of_a_client_reaches_the_next_node_and_no_node_without_the_topic() {
    Signal signal = signal(alice, attack.network.nowMs());
    attack.victim.peers().gossip().signals().publish(signal);

    assertThat(counted().published()).isEqualTo(1);
    assertThat(heardBehind).containsExactly(signal);
    assertThat(attack.passedOn()).as("messages in the topics of records").isZero();
  }

  @Test
  void a_neighbour_gets_fifty_a_second_through_and_records_still_pass() {
    for (int i = 0; i < 3 * SignalGossip.MAX_PER_SECOND; i++) {
      tell(signal(SigningKey.random(), attack.network.nowMs()));
    }
    attack.tell(attack.message("hello"));

    assertThat(heardBehind).hasSizeBetween(1, SignalGossip.MAX_PER_SECOND + 2);
    assertThat(counted().accepted()).isBetween(50L, 52L);
    assertThat(counted().rejected()).isZero();
    assertThat(attack.passedOn()).isEqualTo(1);
  }

  @Test
  void old_frequent_and_unknown_signals_are_ignored_without_a_penalty() {
    long now = attack.network.nowMs();
    tell(signal(alice, now - 31_000));
    tell(signal(alice, now + 32_000));
    tell(signal(alice, now));
    counted();
    tell(signal(alice, now + Signal.INTERVAL_MS - 1));
    tell(signal(alice, now - Signal.INTERVAL_MS));
    signals.publish(Buffer.buffer(new RawCbor(16).map(1).text("Ring").uint(1).toArray()));
    counted();
    tell(signal(alice, now + Signal.INTERVAL_MS));

    assertThat(counted()).isEqualTo(new Signals(0, 2, 5, 0));
    assertThat(heardBehind).hasSize(2);
  }

  @Test
  void a_forgery_is_rejected_and_does_not_silence_its_victim() {
    long now = attack.network.nowMs();
    tell(signal(alice, now, signal(SigningKey.random(), now).signed().signature()));
    signals.publish(Buffer.buffer(new RawCbor(16).map(1).text("Signal").map(0).toArray()));
    assertThat(counted().rejected()).isEqualTo(2);

    attack.victim.peers().gossip().signals().publish(signal(alice, now));
    counted();
    assertThat(heardBehind).containsExactly(signal(alice, now));
  }
}
