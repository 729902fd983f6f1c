package dev.parley.node.peers;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.crypto.Signatures;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.net.VertxLoop;
import dev.parley.libp2p.net.WebSocketListener;
import dev.parley.node.Parley;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.RosterWatch;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.confirm.ConfirmRequest;
import dev.parley.node.bus.network.NetworkQuery;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.PeerCommand;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.gossip.GossipVerticle;
import dev.parley.node.pool.Pool;
import dev.parley.node.replication.confirm.ConfirmServer;
import dev.parley.node.replication.confirm.Confirmer;
import dev.parley.node.replication.files.BusFiles;
import dev.parley.node.replication.files.FileTransfer;
import dev.parley.node.replication.files.TransferVerticle;
import dev.parley.node.replication.roster.PrivatePeers;
import dev.parley.node.replication.roster.RosterOptions;
import dev.parley.node.replication.roster.RosterStore;
import dev.parley.node.replication.verification.BusStore;
import dev.parley.node.replication.verification.NodeWorkerPool;
import dev.parley.node.replication.verification.PeerByteLimit;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.roster.NodeMembership;
import dev.parley.node.sync.SyncVerticle;
import dev.parley.protocol.Access;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the libp2p host and finds peers. Its children [GossipVerticle] and [SyncVerticle] exchange
/// records with them, and [TransferVerticle] files, on the event loop of the host.
public final class P2pVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(P2pVerticle.class);

  private static final long SAVE_EQUAL_TIMES_MS = 10 * 60_000;

  private final NodeOptions options;
  private final PrivateKey key;
  private final Addresses addresses;
  private final NodeMembership membership;
  private final Future<@Nullable URI> url;
  private final WebSocketAccess webSocket;
  private final LastSyncTimesFile equalTimes;
  @LateInit private volatile WebSocketPeers webSocketPeers;
  private NodeWorkerPool workers;
  @LateInit private OperatorPeers operatorPeers;
  @LateInit private Host host;
  @LateInit private Peers peers;
  @LateInit private FileTransfer transfer;
  @LateInit private Confirmer confirmer;

  private volatile @Nullable PoolLink pool;

  /// Only a private node has these peers and the roster watch.
  private @Nullable PrivatePeers privatePeers;

  @LateInit private RosterWatch roster;
  @LateInit private Discovery discovery;
  @LateInit private PeerCommands commands;

  /// The addresses at which peers reach this node, with its peer id; read by other threads.
  private volatile List<Multiaddr> reachable = List.of();

  /// @param url where people reach the node, known once its HTTP server listens; the result is null
  ///   if this process cannot tell
  public P2pVerticle(
      NodeOptions options,
      PrivateKey key,
      Addresses addresses,
      NodeMembership membership,
      Future<@Nullable URI> url) {
    this.membership = membership;
    this.url = url;
    this.options = options;
    this.key = key;
    this.addresses = addresses;
    this.webSocket = WebSocketAccess.of(options, membership.access());
    this.equalTimes = new LastSyncTimesFile(options.data());
  }

  @Override
  public Future<?> start() {
    workers =
        new NodeWorkerPool(
            vertx,
            "parley-verify-" + context.deploymentID(),
            Runtime.getRuntime().availableProcessors());
    return vertx
        .executeBlocking(this::readFiles)
        .compose(_ -> Libp2p.hostAfter(vertx, hostOptions(), this::prepare))
        .compose(this::started)
        .onFailure(_ -> workers.close());
  }

  private @Nullable Void readFiles() {
    operatorPeers = OperatorPeers.load(PeerCommands.file(options));
    return null;
  }

  private HostOptions hostOptions() {
    return options
        .network()
        .host(key, "parley/" + Parley.version())
        .withRules(PeerCommands.rules(options, operatorPeers));
  }

  private Future<?> prepare(Host starting) {
    acceptWebSockets(starting);
    starting.addListener(
        new RefusedPeersLog(starting.loop(), options.network().rules(), LOG::info));
    BusStore store = new BusStore(vertx, addresses, options.clock(), membership.isPrivate());
    RecordVerifier verifier =
        new RecordVerifier(store, new Signatures(Secp256k1.load()), workers, byteLimit(starting));

    BusFiles files = new BusFiles(vertx, addresses);
    transfer =
        new FileTransfer(starting, files, byteLimit(starting), () -> peers.sync().isCatchingUp());
    if (options.http().pool().isOn()) {
      transfer.askAllPeers();
    }
    if (options.http().pool().secret() != null) {
      pool = new PoolLink(vertx, starting, options.http().pool());
      url.onComplete(_ -> starting.loop().execute(requireNonNull(pool)::start));
    }
    if (membership.isPrivate()) {
      privatePeers =
          new PrivatePeers(
              starting, rosterOptions(), RosterStore.onBus(vertx, addresses), verifier);
    }
    Predicate<PeerId> isSibling =
        membership.isPrivate() ? requireNonNull(privatePeers)::isNode : listedSiblings();
    confirmer = new Confirmer(starting, isSibling);
    new ConfirmServer(starting, isSibling, verifier, store::commit).start();
    return deployReplication(starting, verifier, isSibling);
  }

  private Future<?> deployReplication(
      Host starting, RecordVerifier verifier, Predicate<PeerId> isSibling) {
    NetworkOptions network = options.network();
    SyncVerticle sync =
        new SyncVerticle(
            starting,
            addresses,
            verifier,
            network.syncInterval().toMillis(),
            isSibling,
            privatePeers == null ? _ -> Future.succeededFuture() : privatePeers::compareRoster);
    GossipVerticle gossip =
        new GossipVerticle(
            starting,
            addresses,
            verifier,
            GossipOptions.ANONYMOUS.withScores(network.scoring(GossipOptions.ANONYMOUS.scores())),
            peer -> sync.sync().score(peer));
    return vertx
        .deployVerticle(sync)
        .compose(_ -> vertx.deployVerticle(gossip))
        .map(_ -> peers = new Peers(starting, gossip.gossip(), sync.sync(), verifier));
  }

  private Predicate<PeerId> listedSiblings() {
    return options.http().otherNodes().stream()
            .map(node -> PeerId.parse(node.id().toString()))
            .collect(Collectors.toSet())
        ::contains;
  }

  private PeerByteLimit byteLimit(Host starting) {
    return membership.access() == Access.OPEN
        ? options.network().byteLimit(starting)
        : PeerByteLimit.none();
  }

  private void acceptWebSockets(Host starting) {
    VertxLoop loop = (VertxLoop) starting.loop();
    Multiaddr address = webSocket.address(options);
    WebSocketListener listener =
        starting.listen(accepted -> new WebSocketListener(loop, address, accepted));
    webSocketPeers = new WebSocketPeers(starting, listener, webSocket);
  }

  public WebSocketPeers webSocketPeers() {
    return webSocketPeers;
  }

  public Pool pool() {
    return pool == null ? Pool.NONE : pool;
  }

  /// Completes when the node has caught up enough to serve behind a load balancer.
  public Future<Void> caughtUp() {
    Promise<Void> done = Promise.promise();
    host.loop()
        .execute(() -> {
          if (privatePeers != null && privatePeers.isOnlyNode()) {
            done.complete();
          } else {
            peers.sync().firstSync().onComplete(done);
          }
        });
    return done.future();
  }

  private RosterOptions rosterOptions() {
    NetworkOptions network = options.network();
    return new RosterOptions(
        requireNonNull(membership.network()),
        membership.introducers(),
        options.membership().nodeName(),
        url,
        !network.announce().isEmpty(),
        network.shareLocalAddresses());
  }

  private Future<Void> followRoster() {
    if (privatePeers == null) {
      return Future.succeededFuture();
    }
    roster = new RosterWatch(vertx, addresses, privatePeers::rosterChanged);
    vertx.setPeriodic(SAVE_EQUAL_TIMES_MS, _ -> saveEqualTimes());
    return vertx
        .executeBlocking(equalTimes::read)
        .onSuccess(peers.contacts()::remember)
        .compose(_ -> requireNonNull(privatePeers).start());
  }

  private Future<Void> saveEqualTimes() {
    if (privatePeers == null) {
      return Future.succeededFuture();
    }
    List<NetworkState.Contact> contacts = peers.contacts().list(peers.peerStates());
    return vertx.executeBlocking(() -> equalTimes.write(contacts));
  }

  private Future<?> started(Host listening) {
    host = listening;
    reachable = peers.reachable();
    ListenNotice.of(options.network(), membership.access(), webSocket).writeTo(LOG);
    return Future.all(
            followRoster(),
            vertx.deployVerticle(new TransferVerticle(transfer, host.loop(), addresses)))
        .compose(_ -> answerQueries());
  }

  private Future<?> answerQueries() {
    discovery = Discovery.start(host, options.network(), options.data(), vertx);
    if (privatePeers != null) {
      discovery.watchRoster(privatePeers::missesNode);
    }
    commands = new PeerCommands(vertx, host, discovery.bootstrap(), options, operatorPeers);
    return Future.all(
        vertx
            .eventBus()
            .<NetworkQuery>consumer(addresses.network())
            .handler(query -> query.reply(peers.state(known(), transfer.state())))
            .completion(),
        vertx
            .eventBus()
            .<ConfirmRequest>consumer(addresses.confirm())
            .handler(request -> confirmer.confirm(request.body()).onSuccess(request::reply))
            .completion(),
        vertx
            .eventBus()
            .<PeerCommand>consumer(addresses.peers())
            .handler(commands::answer)
            .completion());
  }

  private NetworkState.Discovery known() {
    Discovery.Stats stats = discovery.stats();
    String mode = stats.mode() == null ? "off" : stats.mode().name().toLowerCase(Locale.ROOT);
    return new NetworkState.Discovery(
        stats.known(),
        stats.tableSize(),
        mode,
        isOpenToStrangers(),
        warnings(),
        discovery.bootstrap().states(),
        commands.blocked(),
        dialErrors(),
        pool == null ? List.of() : pool.members());
  }

  private Map<String, String> dialErrors() {
    Map<String, String> errors = new HashMap<>(discovery.bootstrap().dialErrors());
    if (privatePeers != null) {
      errors.putAll(privatePeers.dialErrors());
    }
    return errors;
  }

  /// Returns the connectivity warnings. They are suppressed for a node removed from the roster,
  /// which the health checks already report.
  private List<Warning> warnings() {
    if (privatePeers != null && privatePeers.isRemoved()) {
      return List.of();
    }
    return Stream.of(discovery.warnings(), peers.sync().warnings(), transfer.warnings())
        .flatMap(List::stream)
        .toList();
  }

  /// Whether untrusted nodes can become peers, through the settings or through saved and
  /// operator-added peers.
  private boolean isOpenToStrangers() {
    if (membership.isPrivate()) {
      return false;
    }
    NetworkOptions network = options.network();
    if (membership.access() != Access.OPEN) {
      return false;
    }
    return network.isOpenToStrangers()
        || network.rules().allowedPeers().isEmpty()
            && (webSocket == WebSocketAccess.EXPOSED || discovery.hasUnnamedPeer());
  }

  public List<Multiaddr> reachable() {
    return reachable;
  }

  /// Vert.x has already stopped the child verticles.
  @Override
  public Future<?> stop() {
    Future<Void> saved = saveEqualTimes();
    if (privatePeers != null) {
      roster.close();
      privatePeers.close();
    }
    if (pool != null) {
      pool.close();
    }
    return discovery
        .close()
        .eventually(host::close)
        .eventually(() -> saved)
        .onComplete(_ -> workers.close());
  }
}
