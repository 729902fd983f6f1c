package dev.parley.node.replication.files;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.sim.SimOptions;
import dev.parley.libp2p.sim.SimSwarm;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.replication.verification.PeerByteLimit;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Pieces;
import java.util.ArrayList;
import java.util.List;

/// Nodes that transfer files in virtual time. All of them have each record at once.
final class TransferNetwork {

  static final long SECOND = 1_000;
  static final long MINUTE = 60_000;

  /// How many incomplete files these nodes track.
  static final int TRACKED = 100;

  record Node(Host host, MemoryFiles files, FileTransfer transfer) {

    long served() {
      return transfer.state().servedBytes();
    }
  }

  final SimSwarm cluster;
  private final List<Node> nodes = new ArrayList<>();
  private final List<LiveFile> records = new ArrayList<>();

  TransferNetwork() {
    this(SimOptions.DEFAULT);
  }

  TransferNetwork(SimOptions options) {
    cluster = new SimSwarm(1, options).withKeys(KeyType.SECP256K1);
  }

  Node start() {
    return start(0);
  }

  /// Starts a node that is catching up, with a limit of bytes for each peer.
  Node start(int kibPerSecond) {
    Host host = stranger();
    MemoryFiles files = new MemoryFiles(host.loop());
    records.forEach(file -> files.live.put(file.ref(), file));
    PeerByteLimit limit = new PeerByteLimit(kibPerSecond, host.loop()::now, peer -> peer);
    Node node = new Node(host, files, new FileTransfer(host, files, limit, () -> true, TRACKED));
    node.transfer().start();
    nodes.add(node);
    return node;
  }

  Host stranger() {
    return cluster.start(1).host(cluster.size() - 1);
  }

  void connect(Node from, Node to) {
    connect(from.host(), to.host());
  }

  void connect(Host from, Host to) {
    cluster.await(from.connect(to.addresses().getFirst().withPeer(to.peerId())));
  }

  /// A record without bytes.
  LiveFile announce(Node origin, long size) {
    byte[] id = new byte[Hash.LENGTH];
    cluster.random().nextBytes(id);
    LiveFile file =
        new LiveFile(
            new FileRef(Address.of(new byte[Address.LENGTH]), Hash.of(id)),
            size,
            NodeId.of(origin.host().peerId().bytes()),
            Hlc.of(origin.host().loop().wallClock(), 0));
    records.add(file);
    for (Node node : nodes) {
      node.files().live.put(file.ref(), file);
      node.transfer().changed(List.of(file.ref()));
    }
    return file;
  }

  LiveFile upload(Node origin, long size) {
    LiveFile file = announce(origin, size);
    origin.files().hold(file, 0, Pieces.count(size));
    return file;
  }

  static long pieces(int count) {
    return (long) count * Pieces.PIECE_BYTES;
  }

  void awaitFile(Node node, LiveFile file, long mostMillis) {
    cluster.until("the node has the file", mostMillis, () -> node.files().hasAll(file));
  }

  void run(long millis) {
    cluster.run(millis);
  }
}
