package dev.parley.base;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogThrottleTest {

  @Test
  void of_many_threads_only_one_logs_in_an_interval() {
    LogThrottle throttle = new LogThrottle(Duration.ofDays(1));

    assertThat(IntStream.range(0, 1_000).parallel().filter(_ -> throttle.tryAcquire())).hasSize(1);
  }

  @Test
  void it_logs_again_after_the_interval() {
    LogThrottle throttle = new LogThrottle(Duration.ofMillis(1));

    assertThat(throttle.tryAcquire()).isTrue();
    await().until(throttle::tryAcquire);
  }
}
