package dev.parley.libp2p.kad;

/// The rate limit for requests of peers.
///
/// @param perSecond requests of one peer per second
/// @param burst requests of one peer at once
/// @param totalPerSecond requests of all peers per second, since peer ids are free
public record RequestRate(int perSecond, int burst, int totalPerSecond) {

  /// The default rate limits. A lookup queries each peer once, so a burst of 100 suffices for a
  /// very busy peer.
  public static final RequestRate DEFAULT = new RequestRate(20, 100, 2_000);

  public RequestRate {
    if (perSecond < 1 || burst < 1 || totalPerSecond < 1) {
      throw new IllegalArgumentException("a rate must be at least 1");
    }
  }
}
