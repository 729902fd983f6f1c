package dev.parley.libp2p.gossipsub;

/**
 * Memory limits of a router, and what happens when they are reached.
 *
 * @param maxRpcSize the most bytes of an RPC; a longer one is skipped
 * @param outboxBytes the most queued bytes for a peer; further messages are dropped and counted
 * @param outboxMessages the most queued messages for a peer; further ones are dropped and counted
 * @param pendingPerPeer the most pending validations of one peer; at half of it the peer isn't read
 *     any more, beyond it messages are dropped
 * @param pendingTotal the most pending validations of all peers
 * @param budgetBytes the size of each of three budgets that all peers share: for partially received
 *     RPCs, for pending validations and for outboxes. They are separate so that filling one, which
 *     may be cheap, takes nothing from the others.
 * @param seenIds the most ids in the seen cache; the oldest are removed early
 * @param cacheMessages the most cached messages; the oldest are removed
 * @param cacheBytes the most bytes of cached messages
 * @param idontwantThreshold the message size from which IDONTWANT is sent to mesh peers
 */
public record GossipLimits(
    int maxRpcSize,
    int outboxBytes,
    int outboxMessages,
    int pendingPerPeer,
    int pendingTotal,
    int budgetBytes,
    int seenIds,
    int cacheMessages,
    int cacheBytes,
    int idontwantThreshold) {

  /** The same limit as in js-libp2p. */
  public static final int LARGEST_RPC = 4 << 20;

  /** Accepted by every known implementation; larger RPCs are split if possible. */
  static final int COMMON_RPC = 65_536;

  public static final GossipLimits DEFAULT =
      new GossipLimits(
          1 << 20,
          4 << 20,
          16_384,
          1_024,
          8_192,
          (int) Math.min(64 << 20, Math.max(4 << 20, Runtime.getRuntime().maxMemory() / 40)),
          500_000,
          100_000,
          (int) Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 10),
          1_000);

  public GossipLimits {
    if (maxRpcSize < COMMON_RPC || maxRpcSize > LARGEST_RPC) {
      throw new IllegalArgumentException("an RPC has at most 64 KiB to 4 MiB");
    }
    if (outboxBytes < maxRpcSize || outboxMessages < 1) {
      throw new IllegalArgumentException("an outbox has room for at least one RPC");
    }
    if (budgetBytes < 2 * maxRpcSize) {
      throw new IllegalArgumentException("a budget has room for at least two RPCs");
    }
    if (pendingPerPeer < 1 || pendingTotal < pendingPerPeer || seenIds < 1_000) {
      throw new IllegalArgumentException(
          "the limits of pending and seen messages must be positive");
    }
    if (cacheMessages < 1 || cacheBytes < 1 || idontwantThreshold < 0) {
      throw new IllegalArgumentException("the limits of the cache must be positive");
    }
  }
}
