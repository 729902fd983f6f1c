package dev.parley.libp2p;

/// The maximum number of open streams per protocol and peer, in each direction.
public record StreamLimits(int inbound, int outbound) {

  public static final StreamLimits DEFAULT = new StreamLimits(32, 64);

  public StreamLimits {
    if (inbound < 0 || outbound < 0) {
      throw new IllegalArgumentException("a stream limit must not be negative");
    }
  }
}
