package dev.parley.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class ConfirmedClockTest {
  private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");

  private final ConfirmedClock clock =
      new ConfirmedClock(InstantSource.fixed(NOW), Duration.ofHours(2));

  @Test
  void it_follows_a_node_that_is_behind() {
    clock.update(NOW.minus(Duration.ofHours(1)));
    assertEquals(Duration.ofHours(1).minusSeconds(2), lag());
  }

  @Test
  void a_node_cannot_advance_it_beyond_the_device_clock() {
    clock.update(NOW.plus(Duration.ofHours(1)));
    assertEquals(Duration.ZERO, lag());
  }

  @Test
  void an_unreachable_or_lying_node_holds_it_back_only_up_to_the_limit() {
    assertEquals(Duration.ofHours(2), lag());
    clock.update(NOW.minus(Duration.ofDays(365)));
    assertEquals(Duration.ofHours(2), lag());
  }

  private Duration lag() {
    return Duration.ofMillis(NOW.toEpochMilli() - clock.nowMs());
  }
}
