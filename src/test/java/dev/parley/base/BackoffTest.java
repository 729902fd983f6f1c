package dev.parley.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {

  private final Backoff backoff = new Backoff(1_000, 5_000);

  @Test
  void the_delay_doubles_up_to_the_maximum() {
    assertThat(IntStream.range(0, 5).mapToLong(backoff::delay))
        .containsExactly(1_000L, 2_000L, 4_000L, 5_000L, 5_000L);
  }

  @Test
  void no_number_of_retries_overflows() {
    assertThat(IntStream.range(3, 200).mapToLong(backoff::delay)).containsOnly(5_000L);
    assertThat(backoff.delay(Integer.MAX_VALUE)).isEqualTo(5_000);
  }

  @Test
  void jitter_takes_away_at_most_half() {
    assertThat(backoff.jittered(1, 0.0)).isEqualTo(1_000);
    assertThat(backoff.jittered(1, 1.0)).isEqualTo(2_000);
  }
}
