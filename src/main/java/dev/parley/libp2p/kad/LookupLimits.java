package dev.parley.libp2p.kad;

/**
 * The limits of a Kademlia lookup.
 *
 * @param parallelism α: the number of concurrent queries
 * @param queryTimeoutMillis the timeout of one query, including the dial
 * @param totalMillis the deadline of a lookup, which then returns its partial result
 * @param maxQueries the maximum number of queries
 */
public record LookupLimits(
    int parallelism, long queryTimeoutMillis, long totalMillis, int maxQueries) {

  /**
   * The default limits, with the specification's concurrency α. A lookup among a million nodes
   * needs about 40 queries, so 120 tolerate many failures.
   */
  public static final LookupLimits DEFAULT = new LookupLimits(3, 10_000, 60_000, 120);

  public LookupLimits {
    if (parallelism < 1 || parallelism > 100 || maxQueries < 1) {
      throw new IllegalArgumentException("the parallelism is 1 to 100");
    }
    if (queryTimeoutMillis < 1 || totalMillis < 1) {
      throw new IllegalArgumentException("a timeout must be positive");
    }
  }
}
