package dev.parley.libp2p.gossipsub;

/// The memory limits of a GossipSub router.
///
/// @param outboxBytes the maximum queued bytes per peer; further messages are dropped and counted
/// @param outboxMessages the maximum queued messages per peer; further ones are dropped and counted
/// @param pendingPerPeer the maximum pending validations per peer; reading pauses at half of it,
///   and messages are dropped beyond it
/// @param pendingTotal the maximum pending validations of all peers
/// @param budgetBytes the size of each of three budgets that all peers share: for partially
///   received RPCs, for pending validations and for outboxes. They are separate, so that exhausting
///   one does not starve the others
/// @param cacheMessages the capacity of the message cache; the oldest messages are evicted
/// @param cacheBytes the byte limit of the message cache
/// @param idontwantThreshold the message size from which IDONTWANT is sent to mesh peers
public record GossipLimits(
    int outboxBytes,
    int outboxMessages,
    int pendingPerPeer,
    int pendingTotal,
    int budgetBytes,
    int cacheMessages,
    int cacheBytes,
    int idontwantThreshold) {

  /// The maximum size of an RPC; a larger one is skipped.
  static final int MAX_RPC = 1 << 20;

  /// The largest RPC that is skipped instead of ending its stream: the limit of js-libp2p.
  public static final int LARGEST_RPC = 4 << 20;

  /// The RPC size that every known implementation accepts. Larger RPCs are split if possible.
  static final int COMMON_RPC = 65_536;

  public static final GossipLimits DEFAULT =
      new GossipLimits(
          4 << 20,
          16_384,
          1_024,
          8_192,
          Math.clamp(Runtime.getRuntime().maxMemory() / 40, 4 << 20, 64 << 20),
          100_000,
          (int) Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 10),
          1_000);

  public GossipLimits {
    if (outboxBytes < MAX_RPC || outboxMessages < 1) {
      throw new IllegalArgumentException("an outbox has room for at least one RPC");
    }
    if (budgetBytes < 2 * MAX_RPC) {
      throw new IllegalArgumentException("a budget has room for at least two RPCs");
    }
    if (pendingPerPeer < 1 || pendingTotal < pendingPerPeer) {
      throw new IllegalArgumentException("the limits of pending messages must be positive");
    }
    if (cacheMessages < 1 || cacheBytes < 1 || idontwantThreshold < 0) {
      throw new IllegalArgumentException("the limits of the cache must be positive");
    }
  }
}
