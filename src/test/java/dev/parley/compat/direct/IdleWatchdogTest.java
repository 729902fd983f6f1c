package dev.parley.compat.direct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.compat.direct.DirectOptions.Deadlines;
import dev.parley.compat.direct.IdleWatchdog.Result;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class IdleWatchdogTest {

  private static final long SECOND = 1_000_000_000L;

  private final IdleWatchdog watch =
      new IdleWatchdog(
          new Deadlines(Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofSeconds(90)), 0);

  @Test
  void an_unfinished_frame_is_reported_as_stalled() {
    watch.read(false, true, 10 * SECOND);
    watch.read(false, true, 40 * SECOND);
    assertThat(watch.checkTimeouts(true, 70 * SECOND)).isEqualTo(Result.NOTHING);
    assertThat(watch.checkTimeouts(true, 71 * SECOND)).isEqualTo(Result.STALLED);
  }

  @Test
  void frames_that_follow_each_other_without_a_gap_do_not_stall() {
    for (int second = 0; second < 300; second++) {
      watch.read(true, true, second * SECOND);
      assertThat(watch.checkTimeouts(true, second * SECOND)).isEqualTo(Result.NOTHING);
    }
  }

  @Test
  void only_a_parley_peer_is_pinged_and_timed_out() {
    assertThat(watch.checkTimeouts(true, 1_000 * SECOND)).isEqualTo(Result.NOTHING);
    assertThat(watch.begin()).isTrue();
    assertThat(watch.begin()).isFalse();
    watch.touch(1_000 * SECOND);
    assertThat(watch.checkTimeouts(true, 1_030 * SECOND)).isEqualTo(Result.NOTHING);
    assertThat(watch.checkTimeouts(true, 1_031 * SECOND)).isEqualTo(Result.ASK);
    assertThat(watch.checkTimeouts(true, 1_032 * SECOND)).isEqualTo(Result.NOTHING);
    assertThat(watch.checkTimeouts(true, 1_062 * SECOND)).isEqualTo(Result.ASK);
    assertThat(watch.checkTimeouts(true, 1_091 * SECOND)).isEqualTo(Result.SILENT);
  }

  @Test
  void no_timeout_is_reported_while_reading_is_paused() {
    watch.begin();
    assertThat(watch.checkTimeouts(false, 1_000 * SECOND)).isEqualTo(Result.NOTHING);
  }
}
