package dev.parley.node.peers;

import dev.parley.OptionsEditor;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.crypto.Signatures;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.libp2p.gossipsub.GossipSub;
import dev.parley.libp2p.pubsub.PubSub;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.libp2p.pubsub.TopicOptions;
import dev.parley.libp2p.sim.SimSwarm;
import dev.parley.libp2p.sim.VirtualTime;
import dev.parley.node.RecordSigner;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.gossip.RecordGossip;
import dev.parley.node.replication.verification.RecordStore;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Nodes with real stores, gossip and sync, and strangers among them, in virtual time.
public final class PeerNetwork implements AutoCloseable {

  private static final GossipOptions GOSSIP = GossipOptions.ANONYMOUS;

  private final Path directory;
  private final SimSwarm cluster;
  private final List<Peer> peers = new ArrayList<>();
  private Hash roster;
  private long syncTickMillis = SimulatedPeers.TICK_MILLIS;
  private NetworkOptions limits = OptionsEditor.with(NetworkOptions.DEFAULT, "peerKibPerSecond", 0);
  private UnaryOperator<RecordStore> seam = store -> store;

  public PeerNetwork(Path directory, long seed) {
    this.directory = directory;
    this.cluster = new SimSwarm(seed);
  }

  public PeerNetwork withSyncTick(long millis) {
    syncTickMillis = millis;
    return this;
  }

  /// What stands between a node's peers and its store, in the nodes that start from now on.
  public PeerNetwork withSeam(UnaryOperator<RecordStore> between) {
    seam = between;
    return this;
  }

  /// The limit of bytes for each peer, in the nodes that start from now on.
  public PeerNetwork withLimit(int kibPerSecond) {
    limits = OptionsEditor.with(limits, "peerKibPerSecond", kibPerSecond);
    return this;
  }

  /// The roster that the stores obey, in the nodes that start from now on. All peers are admitted.
  public PeerNetwork withRoster(Hash id) {
    roster = id;
    return this;
  }

  public SimSwarm cluster() {
    return cluster;
  }

  public VirtualTime time() {
    return cluster.time();
  }

  /// The wall clock of all.
  public long nowMs() {
    return cluster.host(0).loop().wallClock();
  }

  /// Starts one node.
  public Peer start() {
    Peer peer = new Peer(machine());
    peers.add(peer);
    return peer;
  }

  public PeerNetwork start(int count) {
    for (int i = 0; i < count; i++) {
      start();
    }
    return this;
  }

  /// Starts a host without store, gossip or sync: somebody who may do anything.
  public Host stranger() {
    return machine().host();
  }

  private SimSwarm.Node machine() {
    cluster.start(1);
    return cluster.node(cluster.size() - 1);
  }

  /// The topics of a stranger who finds everything valid.
  public static List<Topic> tattle(Host stranger, String... topics) {
    PubSub pubsub = GossipSub.start(stranger, GOSSIP.withMessageId(RecordGossip::messageId));
    return Stream.of(topics)
        .map(topic -> pubsub.join(topic, TopicOptions.DEFAULT.withMaxMessageSize(1 << 20)))
        .toList();
  }

  public Peer peer(int index) {
    return peers.get(index);
  }

  public void connect(Host from, Host to) {
    cluster.await(from.connect(to.addresses().getFirst().withPeer(to.peerId())));
  }

  /// Connects each node with each other.
  public PeerNetwork connectAll() {
    for (int i = 0; i < peers.size(); i++) {
      for (int j = 0; j < i; j++) {
        connect(peers.get(i).host(), peers.get(j).host());
      }
    }
    return this;
  }

  public PeerNetwork run(long millis) {
    cluster.run(millis);
    return this;
  }

  @Override
  public void close() {
    peers.forEach(peer -> peer.store.close());
  }

  /// One node.
  public final class Peer implements RecordStore, WorkerPool {

    private final Host host;
    private final InlineStore store;
    private final RecordVerifier verifier;
    private final Peers peers;
    private long aheadMs;

    private Peer(SimSwarm.Node machine) {
      host = machine.host();
      Loop loop = host.loop();
      store =
          Store.open(
                  StoreOptions.at(directory.resolve("node-" + machine.index())).withNetwork(roster),
                  () -> Instant.ofEpochMilli(nowMs()),
                  () -> TimeUnit.MILLISECONDS.toNanos(loop.now()))
              .inline();
      verifier =
          new RecordVerifier(
              seam.apply(this), new Signatures(Secp256k1.load()), this, limits.byteLimit(host));
      peers = SimulatedPeers.prepare(host, verifier, GOSSIP, syncTickMillis);
      peers.sync().start();
    }

    @Override
    public boolean isPrivate() {
      return roster != null;
    }

    public Host host() {
      return host;
    }

    /// This node, as records name it.
    public NodeId name() {
      return NodeId.of(host.peerId().bytes());
    }

    public Peers peers() {
      return peers;
    }

    public RecordVerifier verifier() {
      return verifier;
    }

    /// A user of this node.
    public RecordSigner author(int number) {
      return new RecordSigner(number, name());
    }

    /// What a client's request does: the node stamps, stores and tells.
    public List<Outcome> write(SignedRecord... records) {
      return apply(List.of(records), Source.LOCAL);
    }

    /// Stores stamped records as if they had come long ago, and tells nobody.
    public List<Outcome> hold(List<? extends SignedRecord> records) {
      return store.apply(records, Source.REPLICA).outcomes();
    }

    /// Stores the records that a sibling wants confirmed.
    public List<Outcome> commit(List<SignedRecord> records) {
      return store.apply(records, Source.SIBLING).outcomes();
    }

    private List<Outcome> apply(List<? extends SignedRecord> records, Source source) {
      InlineStore.Applied applied = store.apply(records, source);
      if (source != Source.REPLICA) {
        peers.gossip().committed(applied.committed());
      }
      return applied.outcomes();
    }

    /// All records of a domain as they are encoded; equal replicas are equal here.
    public List<Bytes> export(Domain domain) {
      SyncResponse.Records found = answer(new SyncQuery.Scan(domain, Range.ALL, Integer.MAX_VALUE));
      return found.records().stream().map(Bytes::of).toList();
    }

    public List<SignedRecord> records(Domain domain) {
      return export(domain).stream()
          .map(encoded -> RecordCodec.decode(domain, encoded.toArray()))
          .toList();
    }

    public <T> T answer(Query<T> query) {
      return store.answer(query);
    }

    @Override
    public <A extends SyncResponse> Future<A> ask(SyncQuery<A> query) {
      try {
        return Future.succeededFuture(store.answer(query));
      } catch (RuntimeException e) {
        return Future.failedFuture(e);
      }
    }

    @Override
    public Future<List<Outcome>> submit(List<SignedRecord> records) {
      return Future.succeededFuture(apply(records, Source.REPLICA));
    }

    @Override
    public void compareClocks(PeerClocks clocks) {
      store.compareClocks(clocks);
    }

    @Override
    public long cutoffMs(Domain domain) {
      return this.<SyncResponse.Cutoff>answer(new SyncQuery.Cutoff(domain)).cutoffMs();
    }

    @Override
    public long nowMs() {
      return host.loop().wallClock() + aheadMs;
    }

    /// Sets the node's clock wrong by so much; 0 sets it right.
    public void setClock(long ahead) {
      aheadMs = ahead;
    }

    /// Deletes messages that are too old, as the writer does now and then.
    public int expire(int limit) {
      return store.expire(limit);
    }

    @Override
    public <T> Future<T> run(Callable<T> work) {
      try {
        return Future.succeededFuture(work.call());
      } catch (Exception e) {
        return Future.failedFuture(e);
      }
    }
  }
}
