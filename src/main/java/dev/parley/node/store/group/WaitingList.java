package dev.parley.node.store.group;

import dev.parley.node.bus.RosterStatus;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The users who await an admin's approval. The list is updated incrementally, so that the cost of
/// a join does not grow with past applicants. Confined to the writer's thread.
final class WaitingList {

  /// Joins at several nodes can exceed the limit that each of them enforces.
  private static final int MAX_LISTED = 5 * RosterRows.MAX_WAITING;

  private final RosterRows roster;

  /// Unless the list is stale, a superset of the keys with an open request.
  private final Set<Address> candidates = new LinkedHashSet<>();

  private boolean isStale = true;

  WaitingList(RosterRows roster) {
    this.roster = roster;
  }

  void membershipChanged(Address key) {
    candidates.add(key);
  }

  /// Makes the next read scan all applicants.
  void invalidate() {
    isStale = true;
  }

  /// Returns the list. The roster's pending changes must have been written.
  List<Address> read() {
    if (isStale) {
      candidates.clear();
      roster
          .applicants()
          .filter(roster::hasOpenRequest)
          .distinct()
          .limit(MAX_LISTED)
          .forEach(candidates::add);
      isStale = candidates.size() == MAX_LISTED;
    }
    candidates.removeIf(key -> !roster.hasOpenRequest(key));
    isStale |= candidates.size() > MAX_LISTED;
    return candidates.stream()
        .filter(key -> roster.statusOf(key) == RosterStatus.WAITING)
        .limit(MAX_LISTED)
        .toList();
  }
}
