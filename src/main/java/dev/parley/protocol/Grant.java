package dev.parley.protocol;

/**
 * An Add or Create that counts, and how long it held.
 *
 * @param place the op's place in its group
 * @param role what it made its target
 * @param by who signed it
 * @param from the time at which it took effect
 * @param until the time at which another op took it back, {@link #OPEN} if none did
 * @param power whether ops that its target signs can still count by it. An admin who has left keeps
 *     that until a more senior one has done anything: another device may not know of the leave
 */
public record Grant(Seniority place, Role role, Address by, long from, long until, boolean power) {

  public static final long OPEN = Long.MAX_VALUE;

  /** What a new Add grants. */
  public static Grant of(Seniority place, GroupOp op, long from) {
    return new Grant(place, op.role(), op.author(), from, OPEN, op.makesAdmin());
  }

  public boolean isOpen() {
    return until == OPEN;
  }

  public boolean isAdmin() {
    return role == Role.ADMIN;
  }

  /** The same, taken back at {@code time} if nothing did so earlier. */
  public Grant takenBack(long time) {
    return time < until ? new Grant(place, role, by, from, time, power) : this;
  }

  public Grant withoutPower() {
    return power ? new Grant(place, role, by, from, until, false) : this;
  }
}
