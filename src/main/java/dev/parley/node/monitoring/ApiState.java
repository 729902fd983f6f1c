package dev.parley.node.monitoring;

import java.util.List;

/// What the HTTP API knows about the node's health, besides its errors.
///
/// @param loopDelayMs the lag of the slowest event loop
/// @param waitingForMemory requests that wait for memory now
/// @param unconfirmed records since the start for which a client waited for a peer in vain
/// @param clockSkews how far this node's clock is ahead of each recently seen member's
public record ApiState(
    long loopDelayMs, int waitingForMemory, long unconfirmed, List<Long> clockSkews) {

  public ApiState {
    clockSkews = List.copyOf(clockSkews);
  }
}
