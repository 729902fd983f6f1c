package dev.parley.node.peers;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.kad.Kademlia;
import dev.parley.libp2p.kad.KademliaMode;
import dev.parley.libp2p.peers.PeersFile;
import dev.parley.libp2p.peers.Reach;
import dev.parley.libp2p.peers.RememberedPeers;
import dev.parley.node.bus.Warning;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NodeFiles;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Finds peers: the bootstrap peers of the settings, those of the last run, and those that other
/// peers know (Kademlia). Confined to the libp2p event loop.
final class Discovery implements PeerListener {

  /// How many peers a node knows.
  ///
  /// @param known peers with a known address
  /// @param connected connected peers
  /// @param dialled connected peers that this node has dialled
  /// @param bootstrapPeers bootstrap peers in the settings
  /// @param bootstrapConnected connected bootstrap peers
  /// @param tableSize peers in the routing table of Kademlia
  /// @param mode the mode in Kademlia; null if it is off
  record Stats(
      int known,
      int connected,
      int dialled,
      int bootstrapPeers,
      int bootstrapConnected,
      int tableSize,
      @Nullable KademliaMode mode) {}

  /// The maximum time that a slow disk can delay the shutdown.
  private static final long MAX_WRITE_MILLIS = 5_000;

  private final Host host;
  private final Reachability reachability;
  private final BootstrapPeers bootstrap;
  private final IsolationWarning isolation;
  private final @Nullable Kademlia kademlia;
  private final @Nullable PeerFinder finder;
  private @Nullable RememberedPeers remembered;
  private @Nullable Future<Void> closed;

  private Discovery(Host host, NetworkOptions options) {
    this.host = host;
    reachability = new Reachability(host, options);
    kademlia =
        options.kademlia()
            ? Kademlia.start(host, options.kademliaOptions().withMode(reachability.mode()))
            : null;
    finder = kademlia == null ? null : PeerFinder.start(host, kademlia);
    host.addListener(this);
    bootstrap = BootstrapPeers.start(host, options.bootstrap(), options.rules());
    isolation = IsolationWarning.watch(host, bootstrap, IsolationWarning.DELAY_MILLIS);
  }

  /// Starts the parts that need no disk.
  static Discovery start(Host host, NetworkOptions options) {
    Discovery discovery = new Discovery(host, options);
    if (discovery.kademlia != null) {
      // Dials the peers of the address book; bootstrap peers are added when they connect.
      discovery.kademlia.bootstrap(List.of());
    }
    return discovery;
  }

  /// Starts everything that the options enable.
  ///
  /// @param data the directory of the file with the known peers
  static Discovery start(Host host, NetworkOptions options, Path data, Vertx vertx) {
    return start(host, options, data, disk(vertx));
  }

  /// Starts everything that the options enable, on any loop.
  ///
  /// @param disk runs blocking tasks in order on another thread
  static Discovery start(Host host, NetworkOptions options, Path data, Executor disk) {
    Discovery discovery = start(host, options);

    if (options.rememberPeers()) {
      // Without the role of the store, nothing else has created the directory.
      disk.execute(() -> NodeFiles.requireDirectory(data));
      PeersFile file = new PeersFile(data.resolve("peers"));
      discovery.remembered =
          RememberedPeers.start(host, file, disk, ConnectionSummary.ENOUGH_DIALLED);
    }
    return discovery;
  }

  private static Executor disk(Vertx vertx) {
    return task ->
        vertx.executeBlocking(() -> {
          task.run();
          return null;
        });
  }

  @Override
  public void connected(Connection connection) {
    reachability.connected(connection);

    if (kademlia != null) {
      kademlia.mode(reachability.mode());
    }
  }

  Stats stats() {
    ConnectionSummary now = ConnectionSummary.of(host);
    return new Stats(
        host.addressBook().peers().size(),
        now.connected().size(),
        now.dialled().size(),
        bootstrap.size(),
        bootstrap.connectedCount(),
        kademlia == null ? 0 : kademlia.tableSize(),
        kademlia == null ? null : kademlia.mode());
  }

  /// Whether a peer on another machine is connected that no operator has named.
  boolean hasUnnamedPeer() {
    return host.connections().stream()
        .anyMatch(connection ->
            !Reach.isLoopback(connection.remoteAddress())
                && !bootstrap.contains(connection.remotePeer()));
  }

  /// Sets a private node's check for whether dials to another roster node are failing.
  void watchRoster(BooleanSupplier missesNode) {
    isolation.watchRoster(missesNode);
  }

  /// Problems that an operator must solve.
  List<Warning> warnings() {
    return isolation.warnings();
  }

  /// The peers that this node always dials.
  BootstrapPeers bootstrap() {
    return bootstrap;
  }

  /// Stops; the future ends when the known peers are saved. The host should be closed next.
  Future<Void> close() {
    if (closed == null) {
      closed = remembered == null ? Future.succeededFuture() : saved();
      host.removeListener(this);
      isolation.close();
      bootstrap.close();

      if (kademlia != null) {
        requireNonNull(finder).close();
        kademlia.close();
      }
    }
    return closed;
  }

  private Future<Void> saved() {
    Promise<Void> done = Promise.promise();
    Loop.Timer timeout = host.loop().schedule(MAX_WRITE_MILLIS, done::tryComplete);
    requireNonNull(remembered)
        .close()
        .onComplete(_ -> {
          timeout.cancel();
          done.tryComplete();
        });
    return done.future();
  }
}
