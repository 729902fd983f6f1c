package dev.parley.libp2p.peers;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.peers.PeersFile.Entry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the peers of the last run again: after a start it dials them one after the other, from
/// many networks, until enough are connected; and again when too few are left.
///
/// It stores the peers that it reached, and inbound peers that reported a listen address: a
/// bootstrap node dials nobody, and would be alone after a restart. Inbound peers may be invented
/// by an attacker, so they are dialled last and forgotten first.
public final class RememberedPeers implements PeerListener {

  private static final Logger LOG = LoggerFactory.getLogger(RememberedPeers.class);

  /// The time to live of a saved address in the address book. It is extended when the peer
  /// responds.
  private static final long LIFETIME_MILLIS = 3_600_000;

  /// The delay between two dials.
  private static final long DIAL_PAUSE_MILLIS = 250;

  /// How often the file is written.
  private static final long SAVE_MILLIS = 60_000;

  private final Host host;
  private final PeersFile file;
  private final Executor disk;
  private final int enoughConnections;
  private final Map<PeerId, Entry> entries = new LinkedHashMap<>();
  @LateInit private Loop.Timer tending;
  private Loop.@Nullable Timer dialling;
  private boolean changed;
  private boolean writing;
  private boolean closed;

  private RememberedPeers(Host host, PeersFile file, Executor disk, int enoughConnections) {
    this.host = host;
    this.file = file;
    this.disk = disk;
    this.enoughConnections = enoughConnections;
  }

  /// Loads and dials the saved peers. Call it on the host's event loop.
  ///
  /// @param disk runs blocking tasks in order, on another thread
  /// @param enoughConnections the number of connections at which dialling stops
  public static RememberedPeers start(
      Host host, PeersFile file, Executor disk, int enoughConnections) {
    RememberedPeers remembered = new RememberedPeers(host, file, disk, enoughConnections);
    host.addListener(remembered);
    remembered.tending = host.loop().every(SAVE_MILLIS, remembered::maintain);
    disk.execute(() -> {
      List<Entry> loaded = file.load();
      host.loop().execute(() -> remembered.loaded(loaded));
    });
    return remembered;
  }

  @Override
  public void connected(Connection connection) {
    Multiaddr address = connection.remoteAddress().withoutPeer();
    if (connection.isInitiator() && Reach.of(address) != Reach.NOWHERE) {
      remember(new Entry(connection.remotePeer(), address, host.loop().wallClock(), true));
    }
  }

  @Override
  public void identified(Connection connection, PeerInfo info) {
    Entry known = entries.get(info.peer());
    if (connection.isInitiator() || known != null && known.proven()) {
      return;
    }
    Reach.plausible(info.addresses(), connection.remoteAddress()).stream()
        .findFirst()
        .ifPresent(
            address -> remember(new Entry(info.peer(), address, host.loop().wallClock(), false)));
  }

  @Override
  public void disconnected(PeerId peer) {
    see(peer);
  }

  /// Writes the file a last time and stops.
  public Future<Void> close() {
    if (closed) {
      return Future.succeededFuture();
    }
    closed = true;
    host.removeListener(this);
    tending.cancel();
    if (dialling != null) {
      dialling.cancel();
    }
    seeConnected();
    return write();
  }

  private void loaded(List<Entry> loaded) {
    if (closed) {
      return;
    }
    // Inserts the loaded peers first to keep the order by age, since peers reached meanwhile are
    // newer than the file.
    List<Entry> newer = List.copyOf(entries.values());
    entries.clear();
    for (int i = loaded.size() - 1; i >= 0; i--) {
      entries.put(loaded.get(i).peer(), loaded.get(i));
    }
    newer.forEach(this::remember);
    dialAgain();
  }

  /// Redials all saved peers, since the whole network may have been down.
  private void dialAgain() {
    List<Entry> lastSeenFirst = List.copyOf(entries.values()).reversed();
    Map<Boolean, List<Entry>> byProof =
        lastSeenFirst.stream().collect(Collectors.partitioningBy(Entry::proven));
    List<PeerId> peers = new ArrayList<>(fromManyNetworks(requireNonNull(byProof.get(true))));
    peers.addAll(fromManyNetworks(requireNonNull(byProof.get(false))));
    dialNext(peers.iterator());
  }

  /// Sorts peers so that each network's last seen peer comes first, then each network's second, and
  /// so on.
  static List<PeerId> fromManyNetworks(List<Entry> lastSeenFirst) {
    Map<IpGroup, List<PeerId>> networks = new LinkedHashMap<>();
    for (Entry entry : lastSeenFirst) {
      networks
          .computeIfAbsent(IpGroup.of(entry.address()), _ -> new ArrayList<>(1))
          .add(entry.peer());
    }
    List<PeerId> peers = new ArrayList<>(lastSeenFirst.size());
    for (int round = 0; peers.size() < lastSeenFirst.size(); round++) {
      for (List<PeerId> network : networks.values()) {
        if (round < network.size()) {
          peers.add(network.get(round));
        }
      }
    }
    return peers;
  }

  private void dialNext(Iterator<PeerId> peers) {
    dialling = null;
    if (closed || !peers.hasNext() || host.connections().size() >= enoughConnections) {
      return;
    }
    PeerId peer = peers.next();
    Entry entry = entries.get(peer);
    if (entry != null && host.connection(peer) == null && !peer.equals(host.peerId())) {
      host.addressBook().add(peer, List.of(entry.address()), LIFETIME_MILLIS);
      host.connect(peer)
          .onFailure(
              failure -> LOG.debug("remembered peer {} is gone: {}", peer, failure.toString()));
    }
    dialling = host.loop().schedule(DIAL_PAUSE_MILLIS, () -> dialNext(peers));
  }

  private void remember(Entry entry) {
    entries.remove(entry.peer());
    if (entries.size() >= PeersFile.MAX_ENTRIES && !forgetOne(entry.proven())) {
      return;
    }
    entries.put(entry.peer(), entry);
    changed = true;
  }

  /// Evicts the oldest unverified peer. A verified one is evicted only for another verified one.
  private boolean forgetOne(boolean forProven) {
    Optional<Entry> oldest =
        entries.values().stream()
            .filter(entry -> !entry.proven())
            .findFirst()
            .or(() -> forProven ? entries.values().stream().findFirst() : Optional.empty());
    oldest.ifPresent(entry -> entries.remove(entry.peer()));
    return oldest.isPresent();
  }

  private void see(PeerId peer) {
    Entry entry = entries.get(peer);
    if (entry != null) {
      remember(new Entry(peer, entry.address(), host.loop().wallClock(), entry.proven()));
    }
  }

  private void seeConnected() {
    for (Connection connection : List.copyOf(host.connections())) {
      see(connection.remotePeer());
    }
  }

  private void maintain() {
    seeConnected();
    if (changed && !writing) {
      write();
    }
    if (dialling == null) {
      dialAgain();
    }
  }

  private Future<Void> write() {
    List<Entry> written = List.copyOf(entries.values());
    Promise<Void> done = Promise.promise();
    changed = false;
    writing = true;
    disk.execute(() -> {
      Throwable failure = tryToSave(written);
      host.loop().execute(() -> written(failure, done));
    });
    return done.future();
  }

  private @Nullable Throwable tryToSave(List<Entry> written) {
    try {
      file.save(written);
      return null;
    } catch (RuntimeException e) {
      return e;
    }
  }

  private void written(@Nullable Throwable failure, Promise<Void> done) {
    writing = false;
    if (failure != null) {
      changed = true;
      LOG.warn("{}: {}", failure.getMessage(), String.valueOf(failure.getCause()));
    }
    // A failure to save the peers is not fatal.
    done.complete();
  }
}
