package dev.parley.cli.load;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RequestSupplyTest {

  @Test
  void a_request_is_signed_again_only_if_it_has_waited_too_long() {
    AtomicLong seconds = new AtomicLong();
    try (RequestSupply supply =
        new RequestSupply(
            3,
            index -> new byte[] {(byte) index, seconds.byteValue()},
            () -> Instant.ofEpochSecond(seconds.get()))) {
      assertThat(await().until(supply::next, Objects::nonNull)).containsExactly(0, 0);
      seconds.set(1);
      assertThat(supply.next()).containsExactly(1, 0);
      seconds.set(100);
      assertThat(supply.next()).containsExactly(2, 100);
      assertThat(supply.exhausted()).isTrue();
    }
  }
}
