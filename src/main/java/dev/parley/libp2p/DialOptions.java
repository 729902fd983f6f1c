package dev.parley.libp2p;

/// The dialer's limits.
///
/// @param parallel the maximum number of concurrent dials
/// @param queued the capacity of the dial queue
/// @param longestBackoffMillis the maximum backoff after failed dials
public record DialOptions(int parallel, int queued, long longestBackoffMillis) {

  public static final DialOptions DEFAULT = new DialOptions(32, 1_024, 300_000);
}
