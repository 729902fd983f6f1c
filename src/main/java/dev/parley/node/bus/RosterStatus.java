package dev.parley.node.bus;

import java.util.List;
import java.util.Locale;

/// The status of a key in the roster. If several apply, the first in this order wins, except that a
/// node is never waiting.
public enum RosterStatus {
  ADMIN,
  MEMBER,
  /// The key has joined by a link that requires approval, and no admin has added it yet.
  WAITING,
  NODE,
  /// The key has an authorized add but no current role, or is locked out. This includes invitation
  /// keys.
  FORMER,
  /// The key has no authorized add.
  STRANGER;

  /// The response to [Query.RosterStatusesOf], in the order of its addresses.
  public record Page(List<RosterStatus> rosterStatuses) {}

  public boolean isPerson() {
    return this == ADMIN || this == MEMBER;
  }

  /// Returns the name used in JSON.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
