package dev.parley.node.store.read;

import dev.parley.node.bus.Query;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.Storage;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.group.ListedGroups;
import dev.parley.node.store.rows.AuthorBytes;
import dev.parley.node.store.rows.AuthorBytes.Sum;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reports storage usage by author. The cost grows with the roster, the listed groups and the
/// result size, but not with the number of strangers, of whom there may be millions.
final class StorageReads {

  private final AuthorBytes authors;
  private final RosterRows roster;
  private final ListedGroups listedGroups;

  StorageReads(Database database, ListedGroups listedGroups) {
    this.listedGroups = listedGroups;
    authors = new AuthorBytes(database);
    roster = new RosterRows(database);
  }

  /// Returns a user's quota usage, including that of the user's earlier keys.
  long storedBy(Address user) {
    return authors.of(user)
        + roster.retired().earlierKeys(user).stream().mapToLong(authors::of).sum();
  }

  Storage largest(Query.LargestAuthors asked) {
    RosterStatus only = asked.only();
    boolean fromRoster = only != null && only != RosterStatus.STRANGER;
    // Read the total first, so that concurrent writes of members are not attributed to strangers.
    long total = authors.total();
    Set<Address> openLinks = openLinks();
    long known = openLinks.stream().mapToLong(authors::of).sum();
    NavigableSet<Sum> largest = new TreeSet<>(Sum.LARGEST_FIRST);
    for (Iterator<Address> keys = roster.keys().iterator(); keys.hasNext(); ) {
      Address key = keys.next();
      long bytes = authors.of(key);
      known += bytes;
      if (fromRoster && bytes > 0 && roster.statusOf(key) == only && !isLeftOut(key, bytes)) {
        largest.add(new Sum(key, bytes));
        if (largest.size() > asked.limit()) {
          largest.pollLast();
        }
      }
    }
    List<Sum> listed =
        fromRoster
            ? List.copyOf(largest)
            : authors.largest(
                asked.limit(), key -> !openLinks.contains(key) && isListed(key, only));
    return new Storage(
        total, Math.max(0, total - known), listed.stream().map(this::author).toList());
  }

  /// Returns the open links whose storage is not attributed to strangers, although they are not in
  /// the roster. Their keys are public, so one that stores too much is excluded.
  private Set<Address> openLinks() {
    return listedGroups
        .linkKeys()
        .filter(key -> roster.statusOf(key) == RosterStatus.STRANGER)
        .filter(key -> authors.of(key) < Storage.ORDINARY_JOIN_BYTES)
        .collect(Collectors.toSet());
  }

  private boolean isListed(Address key, @Nullable RosterStatus only) {
    return only == null ? !isLeftOut(key, authors.of(key)) : roster.statusOf(key) == only;
  }

  /// Whether to omit an invite link's or a removed node's key, which has signed records but is no
  /// former member.
  private boolean isLeftOut(Address key, long bytes) {
    return bytes < Storage.ORDINARY_JOIN_BYTES && roster.isFormerLinkOrNode(key);
  }

  private Storage.Author author(Sum sum) {
    return new Storage.Author(sum.author(), sum.bytes(), roster.statusOf(sum.author()));
  }
}
