package dev.parley.node.store.read;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.RecoveryState;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.group.RosterTracker;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.NodeIdentity;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads a private network's admins and nodes, for the disaster recovery checks. Thread-safe.
final class RecoveryReads {

  private record AdminCount(long rosterVersion, int admins) {}

  private final RosterTracker tracker;
  private final GroupRows groups;
  private final RosterRows rows;
  private final Function<Address, Identity> identities;

  /// The admin count, cached per roster version, since counting scans all members.
  private volatile AdminCount counted = new AdminCount(-1, 0);

  RecoveryReads(Database database, RosterTracker tracker, Function<Address, Identity> identities) {
    this.tracker = tracker;
    this.groups = new GroupRows(database);
    this.rows = new RosterRows(database);
    this.identities = identities;
  }

  RecoveryState.@Nullable Roster roster() {
    RosterSummary roster = tracker.current();
    if (roster.id() == null) {
      return null;
    }
    return new RecoveryState.Roster(
        admins(roster), roster.nodes().stream().map(node -> describe(node.address())).toList());
  }

  private int admins(RosterSummary roster) {
    AdminCount known = counted;
    if (known.rosterVersion() != roster.version()) {
      long admins =
          groups
              .users(requireNonNull(roster.id()))
              .filter(user -> !user.equals(roster.root()))
              .filter(user -> groups.role(roster.id(), user) == Role.ADMIN)
              .filter(user -> rows.statusOf(user) == RosterStatus.ADMIN)
              .count();
      known = new AdminCount(roster.version(), (int) admins);
      counted = known;
    }
    return known.admins();
  }

  private RecoveryState.Node describe(Address node) {
    Identity identity = identities.apply(node);
    if (identity == null) {
      return new RecoveryState.Node(node, "", node.toString(), null);
    }
    NodeIdentity said = NodeIdentity.decode(identity.blob());
    String peerId = identity.signed().origin().toString();
    // The admin's page shortens a peer id in the same way.
    String unnamed =
        Objects.requireNonNullElse(said.url(), "…" + peerId.substring(peerId.length() - 8));
    return new RecoveryState.Node(
        node, peerId, said.name().isEmpty() ? unnamed : said.name(), said.url());
  }
}
