package dev.parley.protocol.membership;

import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One user's membership of a group over time: a grant for each authorized op that made the user a
/// member or admin, oldest first.
public record Membership(List<Grant> grants) {

  public static final Membership NONE = new Membership(List.of());

  /// A user's role from a given time on.
  public record RoleChange(long from, @Nullable Role role) {}

  public Membership {
    grants = List.copyOf(grants);
  }

  /// The current role, null for a non-member.
  public @Nullable Role role() {
    Role role = null;
    for (Grant grant : grants) {
      role = grant.isOpen() ? higher(role, grant.role()) : role;
    }
    return role;
  }

  public boolean isMember() {
    return role() != null;
  }

  public boolean isAdmin() {
    return role() == Role.ADMIN;
  }

  /// Whether an add of the user was ever revoked.
  public boolean hasRevokedGrant() {
    return !grants.stream().allMatch(Grant::isOpen);
  }

  /// Returns the user's oldest unrevoked admin grant.
  public @Nullable Grant seniorGrant() {
    return grants.stream()
        .filter(grant -> grant.isOpen() && grant.isAdmin())
        .findFirst()
        .orElse(null);
  }

  /// Returns the oldest unrevoked grant of the user's current role.
  public @Nullable Grant origin() {
    Role role = role();
    return grants.stream()
        .filter(grant -> grant.isOpen() && grant.role() == role)
        .findFirst()
        .orElse(null);
  }

  /// Who added the user after the last removal, whoever has changed the role since. Null for a
  /// non-member.
  public @Nullable Address inviter() {
    long removed = removedAt();
    return grants.stream()
        .filter(grant -> grant.until() > removed)
        .min(Comparator.comparingLong(Grant::from))
        .map(Grant::by)
        .orElse(null);
  }

  /// When the user last left or was removed, 0 if never. That can be after [#since]: an Add with an
  /// early HLC timestamp leaves no gap between two memberships.
  public long removedAt() {
    return departures().stream().mapToLong(Grant::until).max().orElse(0);
  }

  /// The grants that a leave or a removal has ended, as opposed to a demotion.
  public List<Grant> departures() {
    Set<Long> asMember =
        grants.stream()
            .filter(grant -> !grant.isAdmin())
            .map(Grant::from)
            .collect(Collectors.toSet());
    return grants.stream()
        .filter(grant -> !grant.isOpen() && !(grant.isAdmin() && asMember.contains(grant.until())))
        .toList();
  }

  /// The time at which the unbroken membership began, 0 for a non-member.
  public long since() {
    long since = 0;
    for (RoleChange roleChange : roleChanges()) {
      if (roleChange.role() == null) {
        since = 0;
      } else if (since == 0) {
        since = roleChange.from();
      }
    }
    return since;
  }

  /// The history of the user's role. Before the first entry the user was not a member.
  public List<RoleChange> roleChanges() {
    TreeMap<Long, int[]> changes = new TreeMap<>();
    for (Grant grant : grants) {
      changes.computeIfAbsent(grant.from(), _ -> new int[2])[grant.role().ordinal()]++;
      changes.computeIfAbsent(grant.until(), _ -> new int[2])[grant.role().ordinal()]--;
    }
    changes.remove(Grant.OPEN);
    List<RoleChange> roleChanges = new ArrayList<>();
    Role before = null;
    int[] holding = new int[2];
    for (Map.Entry<Long, int[]> change : changes.entrySet()) {
      holding[0] += change.getValue()[0];
      holding[1] += change.getValue()[1];
      Role role = holding[1] > 0 ? Role.ADMIN : holding[0] > 0 ? Role.MEMBER : null;
      if (role != before) {
        roleChanges.add(new RoleChange(change.getKey(), role));
        before = role;
      }
    }
    return roleChanges;
  }

  /// The role at a given time, null for a non-member.
  public @Nullable Role roleAt(long time) {
    Role then = null;
    for (RoleChange roleChange : roleChanges()) {
      then = roleChange.from() <= time ? roleChange.role() : then;
    }
    return then;
  }

  /// Whether the user has such a role now, or had it at a given time.
  public boolean hasOrHad(Predicate<Role> role, long time) {
    return role.test(role()) || role.test(roleAt(time));
  }

  private static Role higher(@Nullable Role one, Role other) {
    return one == null || other.compareTo(one) > 0 ? other : one;
  }
}
