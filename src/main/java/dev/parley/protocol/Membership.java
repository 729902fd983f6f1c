package dev.parley.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One user's membership of a group over time: every op that made him member or admin and counts,
 * the oldest first.
 */
public record Membership(List<Grant> grants) {

  public static final Membership NONE = new Membership(List.of());

  /**
   * What a user was from a time on.
   *
   * @param role null for no member
   */
  public record Standing(long from, Role role) {}

  public Membership {
    grants = List.copyOf(grants);
  }

  /** What the user is now, null for no member. */
  public Role role() {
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

  /** The oldest op that still makes the user admin, null if none does. */
  public Grant seniorGrant() {
    return grants.stream()
        .filter(grant -> grant.isOpen() && grant.isAdmin())
        .findFirst()
        .orElse(null);
  }

  /** The oldest op that still makes the user what he is, null for no member. */
  public Grant origin() {
    Role role = role();
    return grants.stream()
        .filter(grant -> grant.isOpen() && grant.role() == role)
        .findFirst()
        .orElse(null);
  }

  /** The time with which the unbroken membership began, 0 for no member. */
  public long since() {
    long since = 0;
    for (Standing standing : standings()) {
      if (standing.role() == null) {
        since = 0;
      } else if (since == 0) {
        since = standing.from();
      }
    }
    return since;
  }

  /** What the user was over time; before the first entry no member. */
  public List<Standing> standings() {
    TreeMap<Long, int[]> changes = new TreeMap<>();
    for (Grant grant : grants) {
      changes.computeIfAbsent(grant.from(), time -> new int[2])[grant.role().ordinal()]++;
      changes.computeIfAbsent(grant.until(), time -> new int[2])[grant.role().ordinal()]--;
    }
    changes.remove(Grant.OPEN);
    List<Standing> standings = new ArrayList<>();
    Role before = null;
    int[] holding = new int[2];
    for (Map.Entry<Long, int[]> change : changes.entrySet()) {
      holding[0] += change.getValue()[0];
      holding[1] += change.getValue()[1];
      Role role = holding[1] > 0 ? Role.ADMIN : holding[0] > 0 ? Role.MEMBER : null;
      if (role != before) {
        standings.add(new Standing(change.getKey(), role));
        before = role;
      }
    }
    return standings;
  }

  /** What the user was at a time, null for no member. */
  public Role roleAt(long time) {
    Role then = null;
    for (Standing standing : standings()) {
      then = standing.from() <= time ? standing.role() : then;
    }
    return then;
  }

  private static Role higher(Role one, Role other) {
    return one == null || other.compareTo(one) > 0 ? other : one;
  }
}
