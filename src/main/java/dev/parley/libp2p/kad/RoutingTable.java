package dev.parley.libp2p.kad;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.keys.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The Kademlia routing table: many contacts close to this node, few far away. Only peers that have
/// responded to a query are added.
///
/// There are 256 buckets of k contacts; a network of n nodes fills about log2(n/k) of them. So a
/// million nodes give about 320 contacts; the maximum is 5120.
final class RoutingTable {

  private final KademliaKey self;
  private final int k;
  private final IpLimits limits;
  private final @Nullable Bucket[] buckets = new Bucket[KademliaKey.BITS];
  private final Map<PeerId, TableEntry> contacts = new LinkedHashMap<>();
  private final Map<IpNetwork, Integer> perSubnet = new LinkedHashMap<>();

  /// Whether the routing table has room for a peer.
  enum Place {
    /// The peer is already in the routing table.
    TAKEN,
    /// The peer's bucket has a free slot, or a failing contact to replace.
    FREE,
    /// The peer's bucket is full.
    FULL,
    /// The peer's subnet has reached its limit.
    CROWDED,
    /// The peer is this node itself.
    NONE
  }

  RoutingTable(KademliaKey self, int k, IpLimits limits) {
    this.self = self;
    this.k = k;
    this.limits = limits;
  }

  int size() {
    return contacts.size();
  }

  Collection<TableEntry> contacts() {
    return Collections.unmodifiableCollection(contacts.values());
  }

  @Nullable TableEntry get(PeerId peer) {
    return contacts.get(peer);
  }

  /// The bucket of a key; it is created if necessary.
  Bucket bucket(KademliaKey key, long now) {
    int index = Math.min(self.sharedPrefix(key), KademliaKey.BITS - 1);
    if (buckets[index] == null) {
      buckets[index] = new Bucket(k, limits.perBucket(), now);
    }
    return buckets[index];
  }

  /// The bucket with a number of common leading bits; null if it was never used.
  @Nullable Bucket bucketAt(int sharedPrefix) {
    return buckets[sharedPrefix];
  }

  Place placeFor(PeerId peer, KademliaKey key, @Nullable IpNetwork subnet, long now) {
    if (key.equals(self)) {
      return Place.NONE;
    }
    if (contacts.containsKey(peer)) {
      return Place.TAKEN;
    }
    Bucket bucket = bucket(key, now);
    if (isCrowded(bucket, subnet)) {
      return Place.CROWDED;
    }
    return bucket.isFull() && bucket.worstSuspect() == null ? Place.FULL : Place.FREE;
  }

  private boolean isCrowded(Bucket bucket, @Nullable IpNetwork subnet) {
    return subnet != null
        && (bucket.isCrowded(subnet) || perSubnet.getOrDefault(subnet, 0) >= limits.perTable());
  }

  /// Adds a contact if there is room; a failing contact may be replaced.
  boolean add(TableEntry contact, long now) {
    if (placeFor(contact.peer, contact.key, contact.subnet, now) != Place.FREE) {
      return false;
    }
    Bucket bucket = bucket(contact.key, now);
    if (bucket.isFull()) {
      remove(requireNonNull(bucket.worstSuspect()).peer);
    }
    bucket.add(contact);
    contacts.put(contact.peer, contact);
    if (contact.subnet != null) {
      perSubnet.merge(contact.subnet, 1, Integer::sum);
    }
    return true;
  }

  void answered(TableEntry contact, long now) {
    contact.answered(now);
    bucket(contact.key, now).answered(contact);
  }

  void remove(PeerId peer) {
    TableEntry contact = contacts.remove(peer);
    if (contact == null) {
      return;
    }
    buckets[self.sharedPrefix(contact.key)].remove(contact);
    if (contact.subnet != null) {
      perSubnet.computeIfPresent(contact.subnet, (_, n) -> n == 1 ? null : n - 1);
    }
  }

  /// The contacts closest to a key that match a predicate, the closest first.
  List<TableEntry> closest(KademliaKey key, int count, Predicate<TableEntry> passes) {
    List<TableEntry> found = new ArrayList<>();
    int home = Math.min(self.sharedPrefix(key), KademliaKey.BITS - 1);
    // The key's own bucket is the closest, then those closer to this node, then the farther ones.
    addNearest(key, count, passes, home, home, found);
    addNearest(key, count, passes, home + 1, KademliaKey.BITS - 1, found);
    for (int i = home - 1; i >= 0 && found.size() < count; i--) {
      addNearest(key, count, passes, i, i, found);
    }
    return found;
  }

  private void addNearest(
      KademliaKey key,
      int count,
      Predicate<TableEntry> passes,
      int from,
      int to,
      List<TableEntry> found) {
    List<TableEntry> here = new ArrayList<>();
    for (int i = from; i <= to && found.size() < count; i++) {
      if (buckets[i] == null) {
        continue;
      }
      for (TableEntry contact : buckets[i].contacts()) {
        if (passes.test(contact)) {
          here.add(contact);
        }
      }
    }
    here.sort((left, right) -> key.compareDistances(left.key, right.key));
    found.addAll(here.subList(0, Math.min(here.size(), count - found.size())));
  }
}
