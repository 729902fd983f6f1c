package dev.parley.node.bus;

import java.util.List;
import java.util.Locale;

/**
 * What a key is in the roster. If it has several roles, the first one in this order applies, except
 * that a node never waits.
 */
public enum RosterStatus {
  ADMIN,
  MEMBER,
  /** It has joined by a link with approval, and no admin has added it yet. */
  WAITING,
  NODE,
  /**
   * It has an add that counts, but none of these roles now, or it is locked out. The keys of links
   * are here too.
   */
  FORMER,
  /** It has no add that counts. */
  STRANGER;

  /** The answer to {@link Query.StandingsOf}, in the order of its addresses. */
  public record Page(List<RosterStatus> standings) {}

  public boolean isPerson() {
    return this == ADMIN || this == MEMBER;
  }

  /** The name in JSON. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
