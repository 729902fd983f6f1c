package dev.parley.node.replication.roster;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.libp2p.kad.Kademlia;
import dev.parley.libp2p.kad.KademliaMode;
import dev.parley.libp2p.kad.KademliaOptions;
import dev.parley.libp2p.sim.SimSwarm;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.peers.Peers;
import dev.parley.node.peers.SimulatedPeers;
import dev.parley.node.replication.verification.RecordStore;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.RosterTracker;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/// A private network with real stores, gossip, sync and Kademlia, in virtual time.
final class RosterNetwork implements AutoCloseable {

  static final String KADEMLIA = "/p2p-mes/kad/1.0.0";

  final SimSwarm cluster;
  final SigningKey root;
  final Hash id;
  final Node first;

  private final Path directory;
  private final List<Node> nodes = new ArrayList<>();

  /// Founds a network with one node.
  RosterNetwork(Path directory) {
    this(directory, new SimSwarm(1));
  }

  RosterNetwork(Path directory, SimSwarm cluster) {
    this.directory = directory;
    this.cluster = cluster;
    root = key();
    Bytes nonce = Bytes.of(new byte[Limits.NONCE_BYTES]);
    id = Ids.groupChat(root.address(), ChatKind.NETWORK, nonce);
    first = node();
    first.write(
        first.sign(root, signed -> MemberOp.create(ChatKind.NETWORK, nonce, "Club", signed)));
    first.byRoot(OpType.ADD, first.address(), Role.NODE);
    first.boot();
  }

  SigningKey key() {
    byte[] secret = new byte[32];
    cluster.random().nextBytes(secret);
    secret[0] &= 0x7f;
    return SigningKey.of(secret);
  }

  /// A machine with an empty store, on which the node does not run yet.
  Node node(Node... introducers) {
    Node node = new Node(machine(), introducers);
    nodes.add(node);
    return node;
  }

  /// A running node that the root key has added at another one.
  Node addNode(Node at) {
    Node node = node(at);
    at.byRoot(OpType.ADD, node.address(), Role.NODE);
    return node.boot();
  }

  /// A running node that has joined at another one, by a link that ends after some time.
  Node joinNode(Node at, SigningKey link, long lifetimeMillis) {
    Node node = node(at);
    at.join(link, linkForNodes(at, link, lifetimeMillis), node.address(), Role.NODE);
    return node.boot();
  }

  MemberOp linkForNodes(Node at, SigningKey link, long lifetimeMillis) {
    Terms terms =
        Terms.NONE
            .with(Term.EXPIRES, at.nowMs() + lifetimeMillis)
            .with(Term.USES, 1)
            .with(Term.FOR_NODES);
    return at.write(at.op(root, OpType.ADD, link.address(), Role.INVITATION, terms, at.heads()));
  }

  /// A host without store or reception: somebody who may try anything.
  Host stranger() {
    return machine().host();
  }

  private SimSwarm.Node machine() {
    return cluster.start(1).node(cluster.size() - 1);
  }

  void until(String what, BooleanSupplier condition) {
    for (int step = 0; !condition.getAsBoolean(); step++) {
      if (step == 1_200) {
        throw new AssertionError("still not so after two minutes: " + what);
      }
      cluster.run(100);
    }
  }

  /// Waits until all these nodes are connected with each other, and have the same records.
  void untilEqual(Node... all) {
    for (Node node : all) {
      until(
          "the nodes are connected",
          () -> Stream.of(all).allMatch(other -> node == other || node.sees(other)));
    }
    until("the nodes are equal", () -> Stream.of(all).map(Node::roots).distinct().count() == 1);
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.store.close());
  }

  /// One node, which keeps its store when it is switched off.
  final class Node implements RecordStore, RosterStore {

    final SimSwarm.Node machine;
    final InlineStore store;
    private final RosterTracker tracker;
    private final long offsetMs;
    private final List<Multiaddr> introducers;

    /// The records of other nodes, in the order in which they were submitted.
    final List<SignedRecord> received = new ArrayList<>();

    Hash network = id;
    Peers peers;
    PrivatePeers gate;
    RecordVerifier verifier;

    private Node(SimSwarm.Node machine, Node... introducers) {
      this.machine = machine;
      this.introducers = Stream.of(introducers).map(node -> node.machine.address()).toList();
      offsetMs = machine.host().loop().wallClock() - cluster.time().now();
      Store opened =
          Store.open(
              StoreOptions.at(directory.resolve("node-" + machine.index())).withNetwork(id),
              () -> Instant.ofEpochMilli(nowMs()),
              () -> TimeUnit.MILLISECONDS.toNanos(cluster.time().now()));
      store = opened.inline();
      tracker = opened.roster();
      tracker.onChange(this::rosterChanged);
    }

    private void rosterChanged(RosterSummary roster) {
      if (gate != null) {
        PrivatePeers running = gate;
        host().loop().execute(() -> running.rosterChanged(roster));
      }
    }

    Node boot() {
      if (!machine.isUp()) {
        cluster.restart(machine);
      }
      verifier = new RecordVerifier(this, new Signatures(Secp256k1.load()), WorkerPool.INLINE);
      peers =
          SimulatedPeers.prepare(
              host(), verifier, GossipOptions.ANONYMOUS, SimulatedPeers.TICK_MILLIS);
      RosterOptions options =
          new RosterOptions(
              network,
              introducers,
              "node " + machine.index(),
              Future.succeededFuture(),
              false,
              false);
      gate = new PrivatePeers(host(), options, this, verifier);
      peers.sync().beforeEachSession(gate::compareRoster);
      Kademlia.start(
          host(), KademliaOptions.DEFAULT.withProtocol(KADEMLIA).withMode(KademliaMode.SERVER));
      peers.sync().start();
      gate.start();
      return this;
    }

    void switchOff() {
      cluster.crash(machine);
      gate = null;
      peers = null;
    }

    Host host() {
      return machine.host();
    }

    NodeId name() {
      return NodeId.of(machine.peerId().bytes());
    }

    Address address() {
      return Signatures.addressOf(name());
    }

    boolean sees(Node other) {
      return host().connection(other.machine.peerId()) != null;
    }

    List<Hash> heads() {
      return store.heads(id);
    }

    List<Bytes> roots() {
      return Stream.of(Domain.values())
          .map(domain -> new SyncQuery.Digests(domain, List.of(Range.ALL)))
          .map(all -> store.answer(all).digests().getFirst().hash())
          .toList();
    }

    boolean has(SignedRecord record) {
      return !records(record.domain(), List.of(record.key()), 1 << 20).result().isEmpty();
    }

    RosterStatus rosterStatus(Address key) {
      return rosterStatuses(List.of(key)).result().getFirst();
    }

    <R extends SignedRecord> R sign(SigningKey key, Function<Signed, R> content) {
      return new RequestSigner(key, SigningString.PLAIN, name()).record(nowMs(), content);
    }

    Message message(SigningKey author, String text) {
      return sign(author, signed -> Message.dialog(root.address(), 0, text, Bytes.EMPTY, signed));
    }

    MemberOp op(
        SigningKey author, OpType type, Address target, Role role, Terms terms, List<Hash> prev) {
      List<Hash> named = prev.stream().distinct().sorted().toList();
      return sign(
          author,
          signed ->
              MemberOp.of(
                  id, target, type, role, ChatKind.NETWORK, Bytes.EMPTY, "", named, terms, signed));
    }

    /// Writes an admin's op that names the heads, and some more ops.
    MemberOp by(SigningKey admin, OpType type, Address target, Role role, MemberOp... more) {
      List<Hash> prev =
          Stream.concat(heads().stream(), Stream.of(more).map(MemberOp::key)).toList();
      return write(op(admin, type, target, role, Terms.NONE, prev));
    }

    MemberOp byRoot(OpType type, Address target, Role role, MemberOp... more) {
      return by(root, type, target, role, more);
    }

    MemberOp join(SigningKey link, MemberOp add, Address newcomer, Role role) {
      return write(op(link, OpType.ADD, newcomer, role, Terms.NONE, List.of(add.key())));
    }

    /// The op by which a node is in the roster.
    MemberOp addOf(Node node) {
      Hash add = tracker.current().node(node.address()).add();
      return (MemberOp)
          RecordCodec.decode(
              Domain.MEMBERS, records(Domain.MEMBERS, List.of(add), 1 << 20).result().getFirst());
    }

    /// What a client's request does. Returns the record with its stamp.
    <R extends SignedRecord> R write(R record) {
      return write(record, Source.LOCAL);
    }

    @SuppressWarnings("unchecked")
    <R extends SignedRecord> R write(R record, Source source) {
      Outcome outcome = apply(List.of(record), source).getFirst();
      if (outcome.refusal() != null) {
        throw new AssertionError("refused: " + outcome.refusal());
      }
      return (R) record.withHlc(outcome.hlc());
    }

    private List<Outcome> apply(List<? extends SignedRecord> records, Source source) {
      InlineStore.Applied applied = store.apply(records, source);
      if (peers != null && source != Source.REPLICA) {
        peers.gossip().committed(applied.committed());
      }
      return applied.outcomes();
    }

    @Override
    public Future<Outcome> publish(SignedRecord record) {
      return Future.succeededFuture(apply(List.of(record), Source.LOCAL).getFirst());
    }

    @Override
    public Future<List<Outcome>> submit(List<SignedRecord> records) {
      received.addAll(records);
      return Future.succeededFuture(apply(records, Source.REPLICA));
    }

    @Override
    public <T> Future<T> query(Query<T> query) {
      return Future.succeededFuture(store.answer(query));
    }

    @Override
    public <A extends SyncResponse> Future<A> ask(SyncQuery<A> query) {
      return query(query);
    }

    @Override
    public void compareClocks(PeerClocks clocks) {
      store.compareClocks(clocks);
    }

    @Override
    public long cutoffMs(Domain domain) {
      return ask(new SyncQuery.Cutoff(domain)).result().cutoffMs();
    }

    @Override
    public long nowMs() {
      return cluster.time().now() + offsetMs;
    }
  }
}
