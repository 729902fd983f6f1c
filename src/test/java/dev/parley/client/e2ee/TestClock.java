package dev.parley.client.e2ee;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// A clock that runs like the system's, and can jump ahead.
public final class TestClock implements InstantSource {

  private volatile Duration ahead = Duration.ZERO;

  @Override
  public Instant instant() {
    return Instant.now().plus(ahead);
  }

  public void advance(Duration time) {
    ahead = ahead.plus(time);
  }
}
