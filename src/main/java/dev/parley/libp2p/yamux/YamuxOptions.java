package dev.parley.libp2p.yamux;

/**
 * Limits and intervals of a session.
 *
 * @param maxStreams the most open streams in both directions together
 * @param acceptBacklog the most outbound streams without an acknowledgement; more are announced as
 *     acknowledgements arrive
 * @param connectionMemory the most unread bytes; above it the slowest streams are reset. Grown
 *     windows may use half of it, and writers wait when half as much is unsent
 * @param pingIntervalMillis the interval of pings; 0 for none
 * @param pingTimeoutMillis the timeout of a ping, after which the session is closed
 */
public record YamuxOptions(
    int maxStreams,
    int acceptBacklog,
    int connectionMemory,
    long pingIntervalMillis,
    long pingTimeoutMillis) {

  public static final YamuxOptions DEFAULT = new YamuxOptions(512, 256, 16 << 20, 30_000, 30_000);

  public YamuxOptions withMaxStreams(int maxStreams) {
    return new YamuxOptions(
        maxStreams, acceptBacklog, connectionMemory, pingIntervalMillis, pingTimeoutMillis);
  }

  public YamuxOptions withConnectionMemory(int connectionMemory) {
    return new YamuxOptions(
        maxStreams, acceptBacklog, connectionMemory, pingIntervalMillis, pingTimeoutMillis);
  }
}
