package dev.parley.protocol.membership;

import dev.parley.protocol.Hash;

/**
 * The place of an op in its group. The smaller place is the older op, and an admin added by an
 * older op is more senior. It uses the depth because a stamp could be backdated, whereas a depth
 * can only be made greater.
 *
 * @param depth 0 for a Create, otherwise one more than the greatest depth of the ops it names
 */
public record Seniority(int depth, Hash op) implements Comparable<Seniority> {

  @Override
  public int compareTo(Seniority other) {
    return depth != other.depth ? Integer.compare(depth, other.depth) : op.compareTo(other.op);
  }

  public boolean isOlderThan(Seniority other) {
    return compareTo(other) < 0;
  }
}
