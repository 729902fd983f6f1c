package dev.parley.libp2p.gossipsub;

/// The parameters of GossipSub's meshes; the defaults are those of the specification.
///
/// @param degree D: the desired size of a mesh
/// @param low Dlo: below it, peers are added
/// @param outbound Dout: the minimum of outbound peers
/// @param floodPublish whether the host's own messages go to all peers of the topic
/// @param peerExchange whether pruned peers get the addresses of others
public record MeshOptions(
    int degree, int low, int outbound, boolean floodPublish, boolean peerExchange) {

  /// Dhi: above it, peers are removed.
  static final int HIGH = 12;

  /// Dscore: how many peers are kept for their score when the mesh is too large.
  static final int BEST_KEPT = 4;

  public static final MeshOptions DEFAULT = new MeshOptions(6, 5, 2, true, false);

  public MeshOptions {
    check(low > 0 && low <= degree && degree <= HIGH, "Dlo <= D <= Dhi");
    check(outbound >= 0 && outbound < low && outbound <= degree / 2, "Dout < Dlo, Dout <= D / 2");
    check(BEST_KEPT <= degree, "Dscore <= D");
  }

  private static void check(boolean right, String rule) {
    if (!right) {
      throw new IllegalArgumentException("a mesh needs " + rule);
    }
  }
}
