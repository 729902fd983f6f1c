package dev.parley.node.replication.confirm;

import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.RecordSigner;
import dev.parley.node.bus.confirm.ConfirmRequest;
import dev.parley.node.bus.confirm.ConfirmResult;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A node and its siblings, with real stores, in virtual time. A round trip takes 50 ms.
final class Siblings {

  static final long ROUND_TRIP_MS = 50;

  final PeerNetwork network;
  final Peer origin;
  final Set<PeerId> trusted = new HashSet<>();

  /// The number of records in each request that a sibling has taken to its store.
  final List<Integer> batches = new ArrayList<>();

  private final Confirmer confirmer;
  private int messages;

  /// A result, and how long it took.
  record Timed(ConfirmResult result, long millis) {}

  Siblings(PeerNetwork network) {
    this.network = network;
    origin = network.start();
    trusted.add(origin.host().peerId());
    confirmer = new Confirmer(origin.host(), trusted::contains);
  }

  Peer add() {
    return add(0);
  }

  /// Connects a sibling whose disk takes this long for a commit.
  Peer add(long commitMillis) {
    Peer peer = network.start();
    trusted.add(peer.host().peerId());
    new ConfirmServer(
            peer.host(),
            trusted::contains,
            peer.verifier(),
            records -> {
              batches.add(records.size());
              Promise<Void> synced = Promise.promise();
              peer.host().loop().schedule(commitMillis, synced::complete);
              return synced.future().map(_ -> peer.commit(records));
            })
        .start();
    network.connect(origin.host(), peer.host());
    network.run(2_000);
    return peer;
  }

  /// A stamped message that no node has, so that neither gossip nor sync can bring it.
  Message message(String text) {
    RecordSigner author = origin.author(1);
    return RecordSigner.stamped(
        author.message(origin.author(2).address(), text + messages++, network.nowMs()));
  }

  Future<ConfirmResult> ask(SignedRecord record) {
    return confirmer
        .confirm(new ConfirmRequest(List.of(record)))
        .map(answer -> answer.results().getFirst());
  }

  Timed confirm(SignedRecord record) {
    long start = network.time().now();
    return network
        .cluster()
        .await(ask(record).map(result -> new Timed(result, network.time().now() - start)));
  }

  /// Lets no byte pass between a peer and the others, and closes no connection.
  void freeze(Peer peer) {
    String ip =
        network.cluster().nodes().stream()
            .filter(node -> node.host() == peer.host())
            .findFirst()
            .orElseThrow()
            .ip();
    network.cluster().network().partition(List.of(ip));
  }
}
