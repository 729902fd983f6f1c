package dev.parley.base.async;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AlarmTest {

  private final Map<Long, Runnable> timers = new HashMap<>();
  private int runs;
  private final Alarm alarm =
      new Alarm(
          (delayMs, task) -> {
            assertThat(timers.put(delayMs, task)).isNull();
            return () -> timers.remove(delayMs);
          },
          () -> runs++);

  @Test
  void it_rings_once_and_leaves_no_timer() {
    alarm.within(100);
    alarm.within(100);
    timers.remove(100L).run();
    assertThat(runs).isEqualTo(1);
    assertThat(timers).isEmpty();
    alarm.within(500);
    assertThat(timers).containsOnlyKeys(500L);
  }

  @Test
  void the_shortest_delay_wins() {
    alarm.within(500);
    alarm.within(100);
    alarm.within(300);
    assertThat(timers).containsOnlyKeys(100L);
  }

  @Test
  void a_closed_alarm_cannot_be_set() {
    alarm.within(500);
    alarm.close();
    alarm.within(100);
    assertThat(timers).isEmpty();
  }
}
