package dev.parley.libp2p.yamux;

/// The limits and intervals of a yamux session.
///
/// @param maxStreams the maximum number of open streams, in both directions together
/// @param connectionMemory the limit on unread bytes, above which the slowest streams are reset.
///   Enlarged windows may use half of it, and writers wait when half as much is unsent
/// @param pingIntervalMillis the keep-alive interval; 0 for none
/// @param pingTimeoutMillis the ping timeout, after which the session is closed
public record YamuxOptions(
    int maxStreams, int connectionMemory, long pingIntervalMillis, long pingTimeoutMillis) {

  public static final YamuxOptions DEFAULT = new YamuxOptions(512, 16 << 20, 30_000, 30_000);

  public YamuxOptions withMaxStreams(int maxStreams) {
    return new YamuxOptions(maxStreams, connectionMemory, pingIntervalMillis, pingTimeoutMillis);
  }

  public YamuxOptions withConnectionMemory(int connectionMemory) {
    return new YamuxOptions(maxStreams, connectionMemory, pingIntervalMillis, pingTimeoutMillis);
  }
}
