package dev.parley.libp2p;

/// Limits on the connections and streams of a host.
///
/// @param lowWater how many connections are left after a trim
/// @param highWater how many connections start a trim
/// @param hardLimit how many connections there are at most; more are not accepted
/// @param perAddress how many connections one IP address (of IPv6, one /64) may hold; also its rate
///   limit: a burst of twice this many connects, then this many every 4 seconds
/// @param pendingInbound how many accepted links may be in their handshake
/// @param streamsPerConnection how many streams a peer may hold open on one connection
/// @param hostMemory how many unread and unsent bytes the streams of all connections may hold; by
///   default a tenth of the heap
public record ConnectionLimits(
    int lowWater,
    int highWater,
    int hardLimit,
    int perAddress,
    int pendingInbound,
    int streamsPerConnection,
    long hostMemory) {

  /// How many bytes a connection may hold in buffers, both directions together.
  public static final int CONNECTION_MEMORY = 16 << 20;

  public static final ConnectionLimits DEFAULT =
      new ConnectionLimits(100, 300, 1_000, 32, 128, 512, Runtime.getRuntime().maxMemory() / 10);

  public ConnectionLimits {
    if (lowWater > highWater || highWater > hardLimit || perAddress < 1 || pendingInbound < 1) {
      throw new IllegalArgumentException(
          "limits of connections grow from low water over high water to the hard limit");
    }
    if (hostMemory < 1) {
      throw new IllegalArgumentException("the memory of a host must be positive");
    }
  }

  public ConnectionLimits withConnections(int lowWater, int highWater, int hardLimit) {
    return new ConnectionLimits(
        lowWater,
        highWater,
        hardLimit,
        perAddress,
        pendingInbound,
        streamsPerConnection,
        hostMemory);
  }

  public ConnectionLimits withPerAddress(int perAddress) {
    return new ConnectionLimits(
        lowWater,
        highWater,
        hardLimit,
        perAddress,
        pendingInbound,
        streamsPerConnection,
        hostMemory);
  }
}
