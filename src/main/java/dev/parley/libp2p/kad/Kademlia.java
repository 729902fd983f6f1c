package dev.parley.libp2p.kad;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import io.vertx.core.Future;
import java.util.List;

/// A Kademlia DHT node on a libp2p host. Confined to the host's event loop.
public final class Kademlia {

  /// The Kademlia stream limits. js-libp2p sends up to ten concurrent requests, each on its own
  /// stream.
  private static final StreamLimits STREAMS = new StreamLimits(32, 64);

  /// The specification's k: the size of a bucket, of a response and of a lookup's result.
  static final int K = 20;

  private final Host host;
  private final KademliaOptions options;
  private final KademliaKey self;
  private final KademliaCounters counters = new KademliaCounters();
  private final RoutingTable table;
  private final ClosestPeers closestPeers;
  private final KademliaClient client;
  private final KademliaServer server;
  private final TableAdmission admission;
  private final Lookups lookups;
  private final BootstrapDialer bootstrapDialer;
  private final TableMaintenance maintenance;
  private final PeerListener listener = new Arrivals();
  private KademliaMode mode = KademliaMode.CLIENT;
  private boolean closed;

  private Kademlia(Host host, KademliaOptions options) {
    this.host = host;
    this.options = options;
    self = KademliaKey.of(host.peerId());
    table = new RoutingTable(self, K, options.ipLimits());
    closestPeers = new ClosestPeers(host, K);
    ReportedAddresses hearsay = new ReportedAddresses(host.peerId(), options, counters);
    SubnetCounts subnets = new SubnetCounts(options.ipLimits());
    client = new KademliaClient(host, options, hearsay, counters);
    Responder responder = new Responder(host, table, hearsay);
    server = new KademliaServer(host.loop(), options.requests(), responder, counters);
    admission =
        new TableAdmission(
            host, options, table, subnets, hearsay, this::ask, counters, this::tableChanged);
    lookups = new Lookups(host, options, table, subnets, this::ask, counters);
    bootstrapDialer = new BootstrapDialer(host, table, this::connected);
    maintenance = new TableMaintenance(host, options, table, lookups, bootstrapDialer, admission);
  }

  public static Kademlia start(Host host, KademliaOptions options) {
    Kademlia kademlia = new Kademlia(host, options);
    kademlia.mode(options.mode());
    host.addListener(kademlia.listener);
    List.copyOf(host.connections()).forEach(kademlia::connected);
    kademlia.maintenance.start();
    return kademlia;
  }

  /// Finds the k peers closest to a key, the closest first. Only peers that responded are returned.
  /// Other implementations expect a peer id (a multihash) as the key.
  public Future<List<PeerAddresses>> closest(byte[] key) {
    return lookups.closest(key.clone());
  }

  /// Finds the k peers closest to a peer, including the peer itself if it responds.
  public Future<List<PeerAddresses>> closest(PeerId peer) {
    return lookups.closest(peer.bytes());
  }

  /// Finds a peer and connects to it. If that fails, the result has the addresses that others
  /// reported; it fails with [Reason#UNREACHABLE] if there are none.
  public Future<PeerAddresses> find(PeerId peer) {
    return lookups.find(peer);
  }

  /// Joins the network through bootstrap peers, and retries until one responds.
  ///
  /// @return completes when this node has found its closest peers
  public Future<Void> bootstrap(List<Multiaddr> seeds) {
    return maintenance.bootstrap(seeds);
  }

  /// Refreshes the table: looks up this node's own id and old buckets.
  public Future<Void> refresh() {
    return maintenance.refresh();
  }

  public int tableSize() {
    return table.size();
  }

  /// The peers in the table whose last query succeeded, the closest first.
  public List<PeerAddresses> peers() {
    return table.closest(self, Integer.MAX_VALUE, contact -> !contact.isSuspect()).stream()
        .map(contact -> new PeerAddresses(contact.peer, contact.addresses()))
        .toList();
  }

  public KademliaMode mode() {
    return mode;
  }

  /// Switches between server mode, which serves queries, and client mode.
  public void mode(KademliaMode mode) {
    if (this.mode == mode || closed) {
      return;
    }
    this.mode = mode;
    if (mode == KademliaMode.SERVER) {
      host.handle(options.protocol(), STREAMS, server::serve);
    } else {
      host.unhandle(options.protocol());
    }
  }

  public KademliaStats stats() {
    return counters.snapshot();
  }

  /// Stops the node; running lookups fail.
  public void close() {
    mode(KademliaMode.CLIENT);
    closed = true;
    host.removeListener(listener);
    maintenance.close();
    client.close();
    lookups.close();
    closestPeers.release();
  }

  /// Sends a query to a peer, and updates the table by the result.
  private Future<PeerQuery.Answer> ask(PeerAddresses peer, byte[] name) {
    TableEntry contact = table.get(peer.peer());
    Multiaddr reachedAt = contact == null || contact.isSuspect() ? null : contact.reachedAt();
    return client
        .ask(peer, reachedAt, name)
        .onSuccess(_ -> admission.answered(peer.peer()))
        .onFailure(cause -> failed(peer.peer(), cause));
  }

  private void failed(PeerId peer, Throwable cause) {
    boolean ownLimit = cause instanceof Libp2pException e && e.reason() == Reason.LIMIT;
    if (!closed && !ownLimit) {
      admission.failed(peer);
    }
  }

  private void connected(Connection connection) {
    PeerInfo info = connection.info();
    if (info != null && !closed) {
      admission.identified(connection, info);
    }
  }

  private void tableChanged() {
    if (!closed) {
      closestPeers.update(table, self);
      maintenance.tableChanged();
    }
  }

  private final class Arrivals implements PeerListener {

    @Override
    public void identified(Connection connection, PeerInfo info) {
      admission.identified(connection, info);
    }

    @Override
    public void disconnected(PeerId peer) {
      admission.disconnected(peer);
    }
  }
}
