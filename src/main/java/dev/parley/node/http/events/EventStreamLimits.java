package dev.parley.node.http.events;

import java.time.Duration;

/// Limits of event streams, for all event loops together. Immutable. In total, three quarters of
/// the connections may be streams.
///
/// @param perUser open streams of one user, 32; above it 429
/// @param perIp open streams of one IPv4 address or IPv6 /64, 750; above it 429
/// @param heartbeat the longest silence of a stream, 30 s
/// @param stall time after which a client that reads nothing is disconnected, 30 s
public record EventStreamLimits(int perUser, int perIp, Duration heartbeat, Duration stall) {

  public EventStreamLimits {
    if (perUser < 1 || perIp < 1) {
      throw new IllegalArgumentException("a limit of streams must be at least 1");
    }
    if (heartbeat.toMillis() < 1 || stall.toMillis() < 1) {
      throw new IllegalArgumentException("the times of streams must be positive");
    }
  }

  public static EventStreamLimits defaults() {
    return new EventStreamLimits(32, 750, Duration.ofSeconds(30), Duration.ofSeconds(30));
  }

  public EventStreamLimits withCounts(int perUser, int perIp) {
    return new EventStreamLimits(perUser, perIp, heartbeat, stall);
  }
}
