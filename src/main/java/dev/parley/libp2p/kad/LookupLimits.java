package dev.parley.libp2p.kad;

/// The limits of a Kademlia lookup.
///
/// @param totalMillis the deadline of a lookup, which then returns its partial result
/// @param maxQueries the maximum number of queries
public record LookupLimits(long totalMillis, int maxQueries) {

  /// A lookup among a million nodes needs about 40 queries, so 120 tolerate many failures.
  public static final LookupLimits DEFAULT = new LookupLimits(60_000, 120);

  public LookupLimits {
    if (totalMillis < 1 || maxQueries < 1) {
      throw new IllegalArgumentException("the limits of a lookup must be positive");
    }
  }
}
