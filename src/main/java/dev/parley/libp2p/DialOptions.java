package dev.parley.libp2p;

/**
 * The dialer's limits and timeouts.
 *
 * @param parallel the maximum number of concurrent dials
 * @param queued the capacity of the dial queue
 * @param addresses how many addresses of a peer are tried
 * @param timeoutMillis the timeout of a dial, including all addresses and the handshake
 * @param staggerMillis the delay before the next address is tried in parallel
 * @param firstBackoffMillis the backoff after a failed dial, which doubles with each failure
 * @param longestBackoffMillis the maximum backoff
 */
public record DialOptions(
    int parallel,
    int queued,
    int addresses,
    long timeoutMillis,
    long staggerMillis,
    long firstBackoffMillis,
    long longestBackoffMillis) {

  public static final DialOptions DEFAULT =
      new DialOptions(32, 1_024, 8, 10_000, 250, 5_000, 300_000);
}
