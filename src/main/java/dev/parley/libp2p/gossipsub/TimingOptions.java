package dev.parley.libp2p.gossipsub;

/**
 * The intervals and timeouts of GossipSub, in milliseconds.
 *
 * @param firstHeartbeat the delay of the first heartbeat
 * @param heartbeat the time between two heartbeats
 * @param pruneBackoff the backoff after a PRUNE
 * @param unsubscribeBackoff the backoff after leaving a topic
 * @param graftFlood a GRAFT within this time after a PRUNE counts as a flood
 * @param fanout how long fanout peers are kept
 * @param promise the timeout of a requested message
 * @param opportunisticGraft the interval of opportunistic grafting
 * @param seen how long ids stay in the seen cache
 * @param validation the timeout of a validation
 * @param stale how long a message may wait in an outbox
 */
public record TimingOptions(
    long firstHeartbeat,
    long heartbeat,
    long pruneBackoff,
    long unsubscribeBackoff,
    long graftFlood,
    long fanout,
    long promise,
    long opportunisticGraft,
    long seen,
    long validation,
    long stale) {

  public static final TimingOptions DEFAULT =
      new TimingOptions(
          100, 1_000, 60_000, 10_000, 10_000, 60_000, 3_000, 60_000, 120_000, 30_000, 5_000);

  public TimingOptions {
    if (firstHeartbeat < 1 || heartbeat < 10 || seen < heartbeat || validation < 1 || stale < 1) {
      throw new IllegalArgumentException("heartbeats of at least 10 ms, and times above zero");
    }
    if (pruneBackoff < 0 || unsubscribeBackoff < 0 || fanout < 0 || promise < 0) {
      throw new IllegalArgumentException("a time is not negative");
    }
  }
}
