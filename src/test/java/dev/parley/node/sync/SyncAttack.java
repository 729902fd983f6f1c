package dev.parley.node.sync;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.node.RecordSigner;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A node that is attacked by peers that lie, and an honest node.
final class SyncAttack implements AutoCloseable {

  static final long SECOND = 1_000;
  static final long MINUTE = 60_000;

  /// How often a node compares itself at most in ten minutes when nothing is to be gained.
  static final int SESSIONS_IN_TEN_MINUTES = 170;

  final PeerNetwork network;
  final Peer victim;
  final Peer honest;
  final RecordSigner alice;
  final RecordSigner bob;

  /// Records that the honest node has and the victim has not, older than the live edge.
  final List<Message> messages = new ArrayList<>();

  SyncAttack(Path directory, int messages) {
    network = new PeerNetwork(directory, 1);
    victim = network.start();
    honest = network.start();
    alice = honest.author(1);
    bob = honest.author(2);
    for (int i = 0; i < messages; i++) {
      this.messages.add(message("message " + i, network.nowMs() - i));
    }
    honest.hold(this.messages);
    network.run(MINUTE);
  }

  Message message(String text, long ts) {
    return RecordSigner.stamped(alice.message(bob.address(), text, ts));
  }

  /// A peer with all the records that lies of them.
  Impostor impostor(Impostor.Lie lie) {
    MemoryReplica replica = new MemoryReplica(network.nowMs());
    messages.forEach(replica::add);
    return impostor(replica, lie);
  }

  Impostor impostor(MemoryReplica replica, Impostor.Lie lie) {
    Host host = network.stranger();
    Impostor impostor = new Impostor(host, replica, lie);
    network.connect(victim.host(), host);
    return impostor;
  }

  void meetHonest() {
    network.connect(victim.host(), honest.host());
  }

  int held() {
    return victim.export(Domain.MESSAGES).size();
  }

  void until(String what, long mostMillis, int held) {
    long end = network.time().now() + mostMillis;
    while (held() < held) {
      if (network.time().now() >= end) {
        throw new AssertionError("still " + held() + " records after " + mostMillis + ": " + what);
      }
      network.run(SECOND);
    }
  }

  /// Lets new peers open as many sync streams to the victim as it serves, and hands each to
  /// `abuse`. The returned list loses a stream when it is closed.
  List<Stream> openAllStreams(int peers, Consumer<Stream> abuse) {
    List<Stream> open = new ArrayList<>();
    for (int peer = 0; peer < peers; peer++) {
      Host stranger = network.stranger();
      network.connect(stranger, victim.host());
      for (int i = 0; i < SyncProtocol.SERVED; i++) {
        Stream stream =
            network.cluster().await(stranger.open(victim.host().peerId(), SyncProtocol.ID));
        stream.closeHandler(_ -> open.remove(stream));
        open.add(stream);
        abuse.accept(stream);
      }
    }
    return open;
  }

  @Override
  public void close() {
    network.close();
  }
}
