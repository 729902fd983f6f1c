package dev.parley.protocol.membership;

import dev.parley.protocol.Hash;

/// The rank of an op in its group's total order. A smaller value is an older op, and an admin added
/// by an older op is more senior. The order uses the graph depth, because an author can backdate a
/// timestamp but can only increase a depth.
///
/// @param depth 0 for a Create, otherwise one more than the greatest depth of the op's parents
public record Seniority(int depth, Hash op) implements Comparable<Seniority> {

  @Override
  public int compareTo(Seniority other) {
    return depth != other.depth ? Integer.compare(depth, other.depth) : op.compareTo(other.op);
  }

  public boolean isSeniorTo(Seniority other) {
    return compareTo(other) < 0;
  }
}
