package dev.parley.libp2p.peers;

/**
 * Options for finding the peers of the last run again.
 *
 * @param enoughConnections the number of connections at which dialling stops
 * @param dialPauseMillis the delay between two dials
 * @param saveMillis how often the file is written
 */
public record RememberOptions(int enoughConnections, long dialPauseMillis, long saveMillis) {

  public static final RememberOptions DEFAULT = new RememberOptions(8, 250, 60_000);

  public RememberOptions withEnoughConnections(int enoughConnections) {
    return new RememberOptions(enoughConnections, dialPauseMillis, saveMillis);
  }
}
