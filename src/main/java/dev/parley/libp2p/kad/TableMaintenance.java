package dev.parley.libp2p.kad;

import dev.parley.base.LateInit;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.Multiaddr;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Fills the table and keeps it fresh: kad-dht, section "Bootstrap process".
final class TableMaintenance {

  /// The debounce delay: peers that arrive within it trigger only one lookup.
  private static final long SETTLE_MILLIS = 200;

  /// How many buckets are refreshed by looking up a random id, which for bucket *i* takes about 2^i
  /// tries to find. The lookup of this node's own id fills the others.
  private static final int DEEPEST_BY_CHANCE = 10;

  /// The number of refreshes for which a failing contact is retained, so that a network partition
  /// can heal.
  private static final int MAX_SUSPECT_REFRESHES = 12;

  private static final int NAME_LENGTH = 34;

  private final Host host;
  private final KademliaOptions options;
  private final RoutingTable table;
  private final Lookups lookups;
  private final BootstrapDialer bootstrapDialer;
  private final TableAdmission admission;
  private final KademliaKey self;
  private final List<Promise<Void>> entering = new ArrayList<>();
  private @Nullable Promise<Void> refreshing;
  @LateInit private Loop.Timer nextRefresh;
  private Loop.@Nullable Timer settling;
  private boolean inside;
  private boolean closed;

  TableMaintenance(
      Host host,
      KademliaOptions options,
      RoutingTable table,
      Lookups lookups,
      BootstrapDialer bootstrapDialer,
      TableAdmission admission) {
    this.host = host;
    this.options = options;
    this.table = table;
    this.lookups = lookups;
    this.bootstrapDialer = bootstrapDialer;
    this.admission = admission;
    this.self = KademliaKey.of(host.peerId());
  }

  void start() {
    long period = options.refreshMillis();
    // Add jitter, so that nodes that started together do not refresh together.
    long chance = (long) (host.loop().random().nextDouble() * period / 2);
    nextRefresh =
        host.loop()
            .schedule(
                period * 3 / 4 + chance,
                () -> {
                  start();
                  refresh();
                });
  }

  Future<Void> bootstrap(List<Multiaddr> seeds) {
    if (closed) {
      return Future.failedFuture(new Libp2pException(Reason.CLOSED, "Kademlia is closed"));
    }
    bootstrapDialer.add(seeds);
    if (inside) {
      return refresh();
    }
    Promise<Void> entered = Promise.promise();
    entering.add(entered);
    if (table.size() == 0) {
      bootstrapDialer.open();
    }
    return entered.future();
  }

  /// Called when a contact was added or removed, or has failed.
  void tableChanged() {
    if (closed) {
      return;
    }
    if (isAlone()) {
      inside = false;
      bootstrapDialer.open();
    } else if (!inside && settling == null && refreshing == null) {
      bootstrapDialer.entered();
      settling = host.loop().schedule(SETTLE_MILLIS, this::refreshAfterSettling);
    }
  }

  private boolean isAlone() {
    return table.closest(self, 1, contact -> !contact.isSuspect()).isEmpty();
  }

  private void refreshAfterSettling() {
    settling = null;
    refresh();
  }

  private void entered() {
    if (isAlone() || closed) {
      return;
    }
    inside = true;
    List<Promise<Void>> done = new ArrayList<>(entering);
    entering.clear();
    done.forEach(Promise::complete);
  }

  Future<Void> refresh() {
    if (closed) {
      return Future.failedFuture(new Libp2pException(Reason.CLOSED, "Kademlia is closed"));
    }
    if (refreshing != null) {
      return refreshing.future();
    }
    Promise<Void> done = Promise.promise();
    refreshing = done;
    boolean wasAlone = isAlone();
    checkContacts();
    bootstrapDialer.retryOneSeed();
    lookUp(host.peerId().bytes())
        .compose(_ -> refreshBuckets(0))
        .onComplete(_ -> {
          refreshing = null;
          refreshed(wasAlone);
          done.complete();
        });
    return done.future();
  }

  private void refreshed(boolean wasAlone) {
    if (wasAlone) {
      // Checks the table again, since contacts added during the refresh haven't been queried yet.
      tableChanged();
    } else {
      entered();
    }
  }

  /// Checks contacts that haven't responded since the last refresh, and removes those that fail for
  /// too long.
  private void checkContacts() {
    long now = host.loop().now();
    for (TableEntry contact : new ArrayList<>(table.contacts())) {
      if (contact.isSuspect()
          && now - contact.suspectSince() > MAX_SUSPECT_REFRESHES * options.refreshMillis()) {
        table.remove(contact.peer);
      } else if (now - contact.seenAt() > options.refreshMillis()) {
        admission.check(contact.peer, contact.addresses());
      }
    }
  }

  private Future<Void> refreshBuckets(int index) {
    if (index >= Math.min(bucketsToRefresh(), DEEPEST_BY_CHANCE) || closed) {
      return Future.succeededFuture();
    }
    Bucket bucket = table.bucketAt(index);
    long age = bucket == null ? Long.MAX_VALUE : host.loop().now() - bucket.lookedUpAt();
    boolean isFresh = age < options.refreshMillis() / 2 && inside;
    return isFresh
        ? refreshBuckets(index + 1)
        : lookUp(nameIn(index)).compose(_ -> refreshBuckets(index + 1));
  }

  /// Returns how many buckets to refresh: those up to and including the bucket of the k-th closest
  /// contact, which Sybil nodes around this node may have filled.
  private int bucketsToRefresh() {
    List<TableEntry> nearest = table.closest(self, Kademlia.K, contact -> !contact.isSuspect());
    boolean isSmall = nearest.size() < Kademlia.K;
    return isSmall ? 1 : 1 + self.sharedPrefix(nearest.getLast().key);
  }

  /// Runs a lookup whose only purpose is to populate the routing table.
  private Future<List<PeerAddresses>> lookUp(byte[] name) {
    return lookups.closest(name).otherwise(List.of());
  }

  /// A random id whose key falls into a bucket.
  private byte[] nameIn(int index) {
    byte[] name = new byte[NAME_LENGTH];
    do {
      host.loop().random().nextBytes(name);
      name[0] = 0x12;
      name[1] = 0x20;
    } while (self.sharedPrefix(KademliaKey.of(name)) != index);
    return name;
  }

  void close() {
    closed = true;
    bootstrapDialer.close();
    nextRefresh.cancel();
    if (settling != null) {
      settling.cancel();
    }
    List<Promise<Void>> left = new ArrayList<>(entering);
    entering.clear();
    left.forEach(p -> p.fail(new Libp2pException(Reason.CLOSED, "Kademlia is closed")));
  }
}
