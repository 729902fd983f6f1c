package dev.parley.libp2p.kad;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.keys.PeerId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A k-bucket: the contacts at one distance from this node, and the replacement candidates.
final class Bucket {

  /// The size of a bucket's replacement cache, which is small because its candidates are
  /// unverified.
  static final int MAX_SPARES = 8;

  private final int size;
  private final int perNeighbourhood;

  /// The bucket's contacts, least recently seen first.
  private final List<TableEntry> contacts = new ArrayList<>();

  /// The replacement cache, in order of arrival.
  private final List<TableEntry> spares = new ArrayList<>();

  /// When a key in this bucket was last looked up.
  private long lookedUpAt;

  Bucket(int size, int perNeighbourhood, long now) {
    this.size = size;
    this.perNeighbourhood = perNeighbourhood;
    this.lookedUpAt = now;
  }

  List<TableEntry> contacts() {
    return contacts;
  }

  List<TableEntry> spares() {
    return spares;
  }

  long lookedUpAt() {
    return lookedUpAt;
  }

  void lookedUp(long now) {
    lookedUpAt = now;
  }

  boolean isFull() {
    return contacts.size() >= size;
  }

  boolean isCrowded(IpNetwork subnet) {
    return count(contacts, subnet) >= perNeighbourhood;
  }

  void add(TableEntry contact) {
    spares.removeIf(spare -> spare.peer.equals(contact.peer));
    contacts.add(contact);
  }

  void remove(TableEntry contact) {
    contacts.remove(contact);
  }

  /// Marks a contact as the most recently seen.
  void answered(TableEntry contact) {
    contacts.remove(contact);
    contacts.add(contact);
  }

  /// The contact that has been failing for the longest time.
  @Nullable TableEntry worstSuspect() {
    TableEntry worst = null;
    for (TableEntry contact : contacts) {
      boolean worse = worst == null || contact.suspectSince() < worst.suspectSince();
      if (contact.isSuspect() && worse) {
        worst = contact;
      }
    }
    return worst;
  }

  /// Returns the least recently seen contact.
  TableEntry oldest() {
    return contacts.getFirst();
  }

  /// Adds a replacement candidate. If its subnet already has enough, it replaces one of these.
  void addSpare(TableEntry spare) {
    spares.removeIf(known -> known.peer.equals(spare.peer));
    if (count(spares, spare.subnet) >= perNeighbourhood) {
      removeFirstSpareOf(requireNonNull(spare.subnet));
    }
    if (spares.size() >= MAX_SPARES) {
      spares.removeFirst();
    }
    spares.add(spare);
  }

  void removeSpare(PeerId peer) {
    spares.removeIf(spare -> spare.peer.equals(peer));
  }

  private void removeFirstSpareOf(IpNetwork subnet) {
    for (int i = 0; i < spares.size(); i++) {
      if (subnet.equals(spares.get(i).subnet)) {
        spares.remove(i);
        return;
      }
    }
  }

  private static int count(List<TableEntry> contacts, @Nullable IpNetwork subnet) {
    int count = 0;
    for (TableEntry contact : contacts) {
      if (subnet != null && subnet.equals(contact.subnet)) {
        count++;
      }
    }
    return count;
  }
}
