package dev.parley.libp2p.gossipsub;

/**
 * The parameters of GossipSub's meshes; the defaults are those of the specification.
 *
 * @param degree D: the desired size of a mesh
 * @param low Dlo: below it, peers are added
 * @param high Dhi: above it, peers are removed
 * @param bestKept Dscore: how many peers are kept for their score when the mesh is too large
 * @param outbound Dout: the minimum of outbound peers
 * @param lazy Dlazy: the minimum of peers that get IHAVEs
 * @param gossipFactor the fraction of peers that get IHAVEs
 * @param gossipWindows for how many heartbeats a message is announced
 * @param cacheWindows for how many heartbeats a message stays in the cache
 * @param floodPublish whether the host's own messages go to all peers of the topic
 * @param peerExchange whether pruned peers get the addresses of others
 */
public record MeshOptions(
    int degree,
    int low,
    int high,
    int bestKept,
    int outbound,
    int lazy,
    double gossipFactor,
    int gossipWindows,
    int cacheWindows,
    boolean floodPublish,
    boolean peerExchange) {

  public static final MeshOptions DEFAULT =
      new MeshOptions(6, 5, 12, 4, 2, 6, 0.25, 3, 5, true, false);

  public MeshOptions {
    check(low > 0 && low <= degree && degree <= high, "Dlo <= D <= Dhi");
    check(outbound >= 0 && outbound < low && outbound <= degree / 2, "Dout < Dlo, Dout <= D / 2");
    check(bestKept >= 0 && bestKept <= degree, "Dscore <= D");
    check(lazy >= 0 && gossipFactor >= 0 && gossipFactor <= 1, "a gossip factor of 0 to 1");
    check(gossipWindows > 0 && gossipWindows <= cacheWindows, "gossip windows <= cache windows");
    check(cacheWindows <= 120, "at most 120 cache windows");
  }

  private static void check(boolean right, String rule) {
    if (!right) {
      throw new IllegalArgumentException("a mesh needs " + rule);
    }
  }
}
