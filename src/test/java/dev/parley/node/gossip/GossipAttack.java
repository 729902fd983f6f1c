package dev.parley.node.gossip;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.node.RecordSigner;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// A stranger who talks to one node, and a node behind that which hears what is passed on.
final class GossipAttack implements AutoCloseable {

  private static final long MESH_MILLIS = 5_000;
  static final long SECOND = 1_000;

  final PeerNetwork network;
  final Host stranger;
  final Peer victim;
  final Peer behind;
  final RecordSigner alice;
  final RecordSigner bob;
  final Topic commands;
  final Topic responses;

  GossipAttack(Path directory) {
    this(directory, null);
  }

  /// The same in a private network, of which the stranger is a node.
  GossipAttack(Path directory, Hash roster) {
    // So rarely that nothing comes by sync.
    network = new PeerNetwork(directory, 1).withSyncTick(86_400_000).withRoster(roster);
    victim = network.start();
    behind = network.start();
    stranger = network.stranger();
    List<Topic> topics =
        PeerNetwork.tattle(stranger, RecordGossip.COMMANDS, RecordGossip.RESPONSES);
    commands = topics.get(0);
    responses = topics.get(1);
    network.connect(victim.host(), behind.host());
    network.connect(stranger, victim.host());
    network.run(MESH_MILLIS);
    alice = behind.author(1);
    bob = behind.author(2);
  }

  Message message(String text) {
    return RecordSigner.stamped(alice.message(bob.address(), text, network.nowMs()));
  }

  void tell(SignedRecord record) {
    tell(GossipCodec.encode(record));
  }

  void tell(SignedRecord... records) {
    List<byte[]> encoded = Arrays.stream(records).map(RecordCodec::encode).toList();
    tell(GossipCodec.encodeBatch(records[0].domain(), encoded));
  }

  void tell(byte[] message) {
    commands.publish(Buffer.buffer(message));
    network.run(SECOND);
  }

  int heldByVictim() {
    return victim.export(Domain.MESSAGES).size();
  }

  /// How many messages were passed on to the node behind.
  long passedOn() {
    return stateOf(behind).received();
  }

  NetworkState.Gossip state() {
    return stateOf(victim);
  }

  private static NetworkState.Gossip stateOf(Peer peer) {
    return peer.peers().gossip().state();
  }

  @Override
  public void close() {
    network.close();
  }
}
