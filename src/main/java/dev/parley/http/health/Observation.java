package dev.parley.http.health;

import dev.parley.bus.NetworkState;
import dev.parley.bus.StoreCondition;
import dev.parley.bus.StoreStats;

/**
 * The state of a node at one time.
 *
 * @param networkAnswers if false, {@code network} is only the last known state
 */
public record Observation(
    long nowMs,
    StoreStats store,
    StoreCondition condition,
    NetworkState network,
    boolean networkAnswers,
    Incidents incidents) {

  /**
   * Counters since the start.
   *
   * @param overloaded requests that were refused because the node was busy
   * @param limited requests that were refused because their user or address sent too many
   * @param internal requests that failed by a fault of the node
   * @param connections connections that were closed because there were too many
   */
  public record Incidents(long overloaded, long limited, long internal, long connections) {}
}
