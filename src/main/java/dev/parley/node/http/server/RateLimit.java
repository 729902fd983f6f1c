package dev.parley.node.http.server;

/// The size of a token bucket.
///
/// @param perSecond tokens added per second; 0 for no limit
/// @param burst tokens in a full bucket
public record RateLimit(int perSecond, int burst) {

  public static final RateLimit OFF = new RateLimit(0, 0);

  public RateLimit {
    if (perSecond < 0 || burst < 0) {
      throw new IllegalArgumentException("a rate limit must not be negative");
    }
    if (perSecond > 0 && burst < 1) {
      throw new IllegalArgumentException("the burst of a rate limit must be at least 1");
    }
  }

  boolean isOff() {
    return perSecond == 0;
  }
}
