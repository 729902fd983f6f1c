package dev.parley.protocol;

/**
 * The place of an op in its group: the smaller one is the older op, and whoever became admin by it
 * is the more senior admin. A stamp could be chosen, a depth only made greater.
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
