package dev.parley.sim;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.sim.Plaintext;
import dev.parley.libp2p.yamux.YamuxSession;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.peers.Peers;
import dev.parley.node.peers.SimulatedPeers;
import dev.parley.node.replication.files.FileTransfer;
import dev.parley.node.replication.roster.PrivatePeers;
import dev.parley.node.replication.roster.RosterOptions;
import dev.parley.node.replication.roster.RosterStore;
import dev.parley.node.replication.verification.PeerByteLimit;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.RosterTracker;
import dev.parley.node.store.purge.UndoFiles;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.sim.Plan.Trait;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A machine with a node on it: a key, a disk and a clock that outlast what happens to it.
final class SimMachine implements MachineStore.Listener {

  private static final int PORT = 4001;
  private static final List<String> MUXERS = List.of(YamuxSession.PROTOCOL);
  private static final String SECOND_VERSION = "/p2p-mes/sync/2.0.0";
  private static final double DISORDER = 0.05;

  private final World world;
  private final int index;
  private final String ip;
  private final PrivateKey key;
  private final Disk disk;
  private final boolean hostile;
  private final boolean syncAlways;
  private final AcknowledgedWrites ledger;
  private long skewMillis;
  private InlineStore store;
  private RosterTracker tracker;
  private MachineStore records;
  private MachineFiles files;
  private FileTransfer transfer;
  private Host host;
  private Peers peers;
  private PrivatePeers gate;
  private HostileNode hostility;

  SimMachine(World world, int index, boolean hostile) {
    this.world = world;
    this.index = index;
    this.hostile = hostile;
    ip =
        String.format(
            Locale.ROOT, "%d.%d.%d.1", 20 + index % 70, 1 + index / 70, 1 + index * 13 % 250);
    key = PrivateKey.generate(KeyType.SECP256K1, world.random);
    disk = new Disk(world.directory.resolve("node-" + index));
    syncAlways = world.random.nextInt(3) == 0;
    ledger = new AcknowledgedWrites(world, "node " + index);
  }

  /// Opens what is on the disk, and joins the network.
  void boot() {
    if (!isOff()) {
      return;
    }
    Loop loop = world.time.loop(this::ahead);
    openStore();
    records = new MachineStore(loop, store, disk, syncAlways, DISORDER, this);
    ledger.opened(store, records::cutoffMs);
    Libp2p.host(
            loop,
            world.network.transport(loop, ip),
            new Plaintext(key, MUXERS),
            HostOptions.of(key, listening()),
            this::prepare)
        .onSuccess(this::listens)
        .onFailure(failure -> world.chronicle.broken(this + " cannot listen: " + failure));
  }

  private void openStore() {
    Store opened =
        Store.open(
            storeOptions(),
            () -> Instant.ofEpochMilli(clock()),
            () -> TimeUnit.MILLISECONDS.toNanos(world.time.now()));
    opened.keepPurged(
        new UndoFiles(disk.undo(), this::clock, () -> Long.MAX_VALUE), world.authorship::isSigned);
    store = opened.inline();
    tracker = opened.roster();
    disk.sync();
  }

  StoreOptions storeOptions() {
    return StoreOptions.at(disk.directory())
        .withNetwork(world.roster == null ? null : world.roster.id());
  }

  private void prepare(Host starting) {
    Signatures signatures = new Signatures(Secp256k1.load());
    SimWorkerPool workers = new SimWorkerPool(starting.loop());
    RecordVerifier verifier = new RecordVerifier(records, signatures, workers);
    startTransfer(starting);
    if (hostile) {
      hostility = HostileNode.prepare(world, this, starting, signatures, workers);
      if (world.roster != null) {
        guard(starting, verifier);
      }
      return;
    }
    peers =
        SimulatedPeers.prepare(
            starting, verifier, GossipOptions.ANONYMOUS, SimulatedPeers.TICK_MILLIS);
    if (world.roster != null) {
      peers.sync().beforeEachSession(guard(starting, verifier)::compareRoster);
    }
    peers.sync().start();
    if (index == 0 && world.plan.has(Trait.FIRST_VERSION)) {
      starting.unhandle(SECOND_VERSION);
    }
  }

  private void startTransfer(Host starting) {
    files = new MachineFiles(starting.loop(), store, records, disk, hostile);
    FileTransfer started = new FileTransfer(starting, files, PeerByteLimit.none(), () -> false);
    store.onFilesChanged(changed -> starting.loop().execute(() -> started.changed(changed.refs())));
    started.start();
    transfer = started;
  }

  /// Lets only the nodes of the roster be its peers.
  private PrivatePeers guard(Host starting, RecordVerifier verifier) {
    RosterOptions options =
        new RosterOptions(
            world.roster.id(), List.of(), toString(), Future.succeededFuture(), false, false);
    PrivatePeers started = new PrivatePeers(starting, options, rosterStore(), verifier);
    tracker.onChange(roster -> starting.loop().execute(() -> started.rosterChanged(roster)));
    gate = started;
    return started;
  }

  private RosterStore rosterStore() {
    MachineStore own = records;
    return new RosterStore() {
      @Override
      public <T> Future<T> query(Query<T> query) {
        return own.query(query);
      }

      @Override
      public Future<Outcome> publish(SignedRecord record) {
        return own.submitLocal(world.authorship.note(record), Source.LOCAL);
      }
    };
  }

  private void listens(Host listening) {
    host = listening;
    if (gate != null) {
      gate.start();
    }
    world.chronicle.event(this + " is up");
    new SimDiscovery(world, this).start();
  }

  /// Ends the process. What it has written is written, synced or not.
  void kill() {
    halt();
    ledger.durable(records.unsynced());
  }

  /// What was written and not synced is gone, wholly or in part.
  void losePower() {
    halt();
    long lost = disk.losePower(world.random);
    world.chronicle.event(this + " lost " + lost + " bytes of its log");
    ledger.powerLost();
  }

  private void halt() {
    world.network.crash(ip);
    store.kill();
    store = null;
    host = null;
    peers = null;
    files = null;
    transfer = null;
    gate = null;
    hostility = null;
  }

  /// Says goodbye to everybody; a moment later the process is to be ended.
  void leave() {
    transfer.close();
    peers.sync().close();
    peers.gossip().close().eventually(host::close);
    host = null;
  }

  /// Works on the disk of a machine that is off as if its clock were so far behind.
  void offline(long behindMillis, Consumer<InlineStore> work) {
    skewMillis = -behindMillis;
    openStore();
    work.accept(store);
    store.close();
    store = null;
    skewMillis = 0;
  }

  /// A request of a client, as the HTTP edge lets it in.
  Future<Outcome> request(SignedRecord record) {
    return request(record, Source.LOCAL);
  }

  Future<Outcome> request(SignedRecord record, Source source) {
    if (!isUp()) {
      return Future.failedFuture("the node is down");
    }
    if (Math.abs(record.signed().originTs() - clock()) > Limits.REQUEST_WINDOW_MS) {
      return Future.failedFuture("stale timestamp");
    }
    return records.submitLocal(record, source);
  }

  @Override
  public void committed(List<SignedRecord> committed, Source source) {
    ledger.committed(committed);
    if (peers != null && source != Source.REPLICA) {
      peers.gossip().committed(committed);
    }
  }

  @Override
  public void durable(List<SignedRecord> acknowledged) {
    ledger.durable(acknowledged);
  }

  private long ahead() {
    return world.wallOffset() + skewMillis;
  }

  /// The time that this machine believes it is.
  long clock() {
    return world.wallClock() + skewMillis;
  }

  boolean isWrongByWeeks() {
    return Math.abs(skewMillis) >= Faults.WEEKS;
  }

  void skew(long millis) {
    skewMillis = millis;
  }

  boolean isUp() {
    return host != null;
  }

  boolean isOff() {
    return store == null;
  }

  boolean isHostile() {
    return hostile;
  }

  int index() {
    return index;
  }

  String ip() {
    return ip;
  }

  Host host() {
    return host;
  }

  Peers peers() {
    return peers;
  }

  HostileNode hostility() {
    return hostility;
  }

  InlineStore store() {
    return store;
  }

  MachineStore records() {
    return records;
  }

  MachineFiles files() {
    return files;
  }

  FileTransfer transfer() {
    return transfer;
  }

  Disk disk() {
    return disk;
  }

  AcknowledgedWrites ledger() {
    return ledger;
  }

  /// The node as the author of ops.
  SimUser signer() {
    return new SimUser(0, SigningKey.of(key.secret()));
  }

  NodeId name() {
    return NodeId.of(key.peerId().bytes());
  }

  Multiaddr address() {
    return listening().withPeer(key.peerId());
  }

  private Multiaddr listening() {
    return Multiaddr.parse("/ip4/" + ip + "/tcp/" + PORT);
  }

  @Override
  public String toString() {
    return "node " + index;
  }
}
