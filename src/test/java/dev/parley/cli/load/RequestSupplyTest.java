package dev.parley.cli.load;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RequestSupplyTest {

  private final AtomicLong seconds = new AtomicLong();
  private final AtomicInteger signatures = new AtomicInteger();

  /// Its requests consist of their index, and of their timestamp in seconds.
  private RequestSupply supply(long total) {
    return new RequestSupply(
        total,
        (index, timestamp) -> {
          signatures.incrementAndGet();
          return new byte[] {(byte) index, (byte) (timestamp / 1_000)};
        },
        () -> Instant.ofEpochSecond(seconds.get()));
  }

  @Test
  void a_request_is_signed_again_only_if_it_has_waited_too_long() {
    try (RequestSupply supply = supply(3)) {
      assertThat(await().until(supply::next, Objects::nonNull)).containsExactly(0, 0);
      seconds.set(1);
      assertThat(supply.next()).containsExactly(1, 0);
      seconds.set(100);
      assertThat(supply.next()).containsExactly(2, 100);
      assertThat(supply.exhausted()).isTrue();
    }
  }

  @Test
  void a_run_that_was_signed_ahead_signs_nothing_although_it_outlasts_the_request_window() {
    try (RequestSupply supply = supply(Long.MAX_VALUE)) {
      supply.signAhead(1, 100, Long.MAX_VALUE);
      signatures.set(0);

      for (int second = 0; second < 100; second++) {
        seconds.set(second);
        assertThat(supply.next()).containsExactly(second, second);
      }
      assertThat(signatures).hasValue(0);
    }
  }

  @Test
  void a_slow_sample_does_not_date_the_requests_of_a_long_run_in_the_future() {
    RequestSupply.Signer slowAtFirst =
        (_, _) -> {
          if (signatures.incrementAndGet() == 1) {
            seconds.set(10);
          }
          return new byte[1];
        };
    try (RequestSupply supply =
        new RequestSupply(
            Long.MAX_VALUE, slowAtFirst, () -> Instant.ofEpochSecond(seconds.get()))) {
      supply.signAhead(1_000, 20, Long.MAX_VALUE);
      signatures.set(1);

      supply.next();

      assertThat(signatures).hasValue(1);
    }
  }

  @Test
  void a_request_that_is_taken_far_too_early_is_signed_again() {
    try (RequestSupply supply = supply(Long.MAX_VALUE)) {
      supply.signAhead(1, 100, Long.MAX_VALUE);
      for (int i = 0; i < 60; i++) {
        supply.next();
      }

      assertThat(supply.next()).containsExactly(60, 0);
    }
  }

  @Test
  void requests_beyond_the_memory_limit_are_signed_during_the_run() {
    try (RequestSupply supply = supply(Long.MAX_VALUE)) {
      supply.signAhead(1, 100, 4);

      assertThat(supply.next()).containsExactly(0, 0);
      assertThat(supply.next()).containsExactly(1, 1);
      assertThat(await().until(supply::next, Objects::nonNull)).containsExactly(2, 0);
    }
  }
}
