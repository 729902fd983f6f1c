package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.keys.PeerId;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Score parameters over all topics (P5 to P7 of GossipSub 1.1) and the thresholds. Each second a
 * counter is multiplied by its decay.
 *
 * @param topicCap the highest score from all topics together; 0 for no limit
 * @param application P5: the score from the application
 * @param colocationWeight P6: for peers of one address beyond the threshold, squared; 0 for off
 * @param colocationThreshold the number of peers with one address that is still normal
 * @param colocationAllowed networks where many peers may share an address, such as 127.0.0.0/8
 * @param behaviourWeight P7: for broken promises and rules beyond a threshold, squared
 * @param slownessWeight for messages that were dropped because the peer read too slowly
 * @param retainMillis how long the score of a disconnected peer is kept
 * @param thresholds the score limits for each reaction
 */
public record ScoreOptions(
    double topicCap,
    ToDoubleFunction<PeerId> application,
    double colocationWeight,
    int colocationThreshold,
    List<IpNetwork> colocationAllowed,
    double behaviourWeight,
    double behaviourThreshold,
    double behaviourDecay,
    double slownessWeight,
    double slownessDecay,
    long retainMillis,
    Thresholds thresholds) {

  /**
   * The score thresholds.
   *
   * @param gossip below, no gossip is exchanged
   * @param publish below, the host's own messages are not sent there
   * @param graylist below, all RPCs of the peer are ignored
   * @param ban below, the peer is disconnected and banned; P6 doesn't count here, since it proves
   *     nothing about a single peer
   * @param banMillis the duration of a ban
   * @param acceptExchange above, peer exchange is accepted from the peer
   * @param opportunisticGraft a mesh with a lower median grafts better peers
   */
  public record Thresholds(
      double gossip,
      double publish,
      double graylist,
      double ban,
      long banMillis,
      double acceptExchange,
      double opportunisticGraft) {

    public static final Thresholds DEFAULT = new Thresholds(-10, -50, -80, -200, 600_000, 10, 5);

    public Thresholds {
      if (gossip > 0 || publish > gossip || graylist > publish || ban > graylist) {
        throw new IllegalArgumentException("thresholds: 0 >= gossip >= publish >= graylist >= ban");
      }
      if (acceptExchange < 0 || opportunisticGraft < 0 || banMillis < 0) {
        throw new IllegalArgumentException("the thresholds of trust must not be negative");
      }
    }
  }

  public static final ScoreOptions DEFAULT =
      new ScoreOptions(
          100,
          peer -> 0,
          -5,
          10,
          List.of(),
          -10,
          3,
          0.97,
          -0.2,
          0.9,
          3_600_000,
          Thresholds.DEFAULT);

  public ScoreOptions {
    colocationAllowed = List.copyOf(colocationAllowed);
    if (colocationWeight > 0 || behaviourWeight > 0 || slownessWeight > 0) {
      throw new IllegalArgumentException("P6 and P7 cost, they do not earn");
    }
    if (behaviourDecay <= 0 || behaviourDecay >= 1 || slownessDecay <= 0 || slownessDecay >= 1) {
      throw new IllegalArgumentException("a decay lies between 0 and 1");
    }
    if (topicCap < 0 || colocationThreshold < 1 || retainMillis < 0 || behaviourThreshold < 0) {
      throw new IllegalArgumentException("caps, thresholds and times are not negative");
    }
  }

  /** Disables the IP colocation penalty (P6), for networks whose peers share one IP address. */
  public ScoreOptions withoutColocation() {
    return new ScoreOptions(
        topicCap,
        application,
        0.0,
        colocationThreshold,
        colocationAllowed,
        behaviourWeight,
        behaviourThreshold,
        behaviourDecay,
        slownessWeight,
        slownessDecay,
        retainMillis,
        thresholds);
  }

  /** Exempts these networks from the IP colocation penalty (P6). */
  public ScoreOptions withColocationAllowed(List<IpNetwork> colocationAllowed) {
    return new ScoreOptions(
        topicCap,
        application,
        colocationWeight,
        colocationThreshold,
        colocationAllowed,
        behaviourWeight,
        behaviourThreshold,
        behaviourDecay,
        slownessWeight,
        slownessDecay,
        retainMillis,
        thresholds);
  }

  public ScoreOptions withApplication(ToDoubleFunction<PeerId> application) {
    return new ScoreOptions(
        topicCap,
        application,
        colocationWeight,
        colocationThreshold,
        colocationAllowed,
        behaviourWeight,
        behaviourThreshold,
        behaviourDecay,
        slownessWeight,
        slownessDecay,
        retainMillis,
        thresholds);
  }
}
