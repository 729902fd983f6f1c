package dev.parley.libp2p;

/**
 * How a host dials.
 *
 * @param parallel how many peers are dialled at a time
 * @param queued how many more may wait in the queue
 * @param addresses how many addresses of a peer are tried
 * @param timeoutMillis how long a dial may take, the handshake and all addresses together
 * @param staggerMillis how long one address is tried before the next is tried in parallel
 * @param firstBackoffMillis the pause after a failed dial; it doubles with each failure
 * @param longestBackoffMillis the longest pause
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
