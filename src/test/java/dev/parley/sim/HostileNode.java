package dev.parley.sim;

import dev.parley.crypto.Signatures;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.libp2p.gossipsub.GossipSub;
import dev.parley.libp2p.pubsub.PubSub;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.node.gossip.RecordGossip;
import dev.parley.node.peers.SimulatedPeers;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.node.sync.Sync;
import dev.parley.protocol.RawCbor;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Random;

/// A node that speaks the protocol as well as any other, and lies in it.
final class HostileNode {

  private static final int MOST_PAUSE_MILLIS = 4_000;

  private final World world;
  private final SimMachine machine;
  private final Host host;
  private final Random random;
  private final LyingStore lies;
  private final Topic commands;
  private final Topic files;
  private boolean calm;

  private HostileNode(World world, SimMachine machine, Host host, LyingStore lies, PubSub pubsub) {
    this.world = world;
    this.machine = machine;
    this.host = host;
    this.random = host.loop().random();
    this.lies = lies;
    this.commands = pubsub.join(RecordGossip.COMMANDS);
    this.files = pubsub.join(RecordGossip.FILES);
  }

  static HostileNode prepare(
      World world, SimMachine machine, Host host, Signatures signatures, WorkerPool workers) {
    LyingStore lies = new LyingStore(machine.records(), host.loop().random());
    new Sync(host, new RecordVerifier(lies, signatures, workers), SimulatedPeers.TICK_MILLIS);
    PubSub pubsub =
        GossipSub.start(host, GossipOptions.ANONYMOUS.withMessageId(RecordGossip::messageId));
    HostileNode hostility = new HostileNode(world, machine, host, lies, pubsub);
    hostility.next();
    return hostility;
  }

  void calm() {
    calm = true;
    lies.calm();
  }

  private void next() {
    host.loop()
        .schedule(
            random.nextInt(MOST_PAUSE_MILLIS),
            () -> {
              publish();
              next();
            });
  }

  private void publish() {
    Domain domain = Domain.of(random.nextInt(Domain.values().length));
    List<SignedRecord> held =
        StoreSnapshot.records(machine.store(), domain, machine.records().cutoffMs(domain));
    if (held.isEmpty()) {
      return;
    }
    SignedRecord record = held.get(random.nextInt(held.size()));
    byte[] encoded;
    if (!calm && random.nextBoolean()) {
      encoded = RecordCodec.encode(lies.restamped(record));
      world.chronicle.fault("restamp", machine + " restamps " + domain.kind());
    } else {
      encoded = lies.damaged(domain, RecordCodec.encode(record));
      world.chronicle.fault("forgery", machine + " forges " + domain.kind());
    }
    (domain == Domain.FILES ? files : commands).publish(Buffer.buffer(message(domain, encoded)));
  }

  private static byte[] message(Domain domain, byte[] record) {
    String variant =
        switch (domain) {
          case MESSAGES -> "PutMessage";
          case MEMBERS -> "MembershipOp";
          case IDENTITY -> "PutIdentity";
          case READS -> "ReadProgress";
          case FILES -> "PutFile";
        };
    return new RawCbor(record.length + 32).map(1).text(variant).raw(record).toArray();
  }
}
