package dev.parley.cli.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LatencyRecorderTest {

  private static final long MICRO = 1_000;

  private final LatencyRecorder recorder = new LatencyRecorder();

  @Test
  void latency_counts_from_when_a_request_was_due() {
    recorder.answered(0, 5_000 * MICRO, 202, "", 10);
    assertThat(recorder.max()).isBetween(5_000L, 5_010L);
  }

  @Test
  void only_what_was_due_in_the_window_is_measured() {
    recorder.measure(100 * MICRO, 200 * MICRO);
    recorder.answered(50 * MICRO, 150 * MICRO, 202, "", 0);
    recorder.answered(150 * MICRO, 250 * MICRO, 202, "", 0);
    recorder.unanswered(10 * MICRO);
    recorder.unanswered(160 * MICRO);

    assertThat(recorder.statuses()).containsOnlyKeys(202);
    assertThat(recorder.count(202)).isEqualTo(1);
    assertThat(recorder.max()).isEqualTo(100);
    assertThat(recorder.inWindow()).isEqualTo(1);
    assertThat(recorder.unansweredCount()).isEqualTo(1);
  }

  @Test
  void a_refusal_is_counted_and_not_timed() {
    recorder.answered(0, 7_000 * MICRO, 503, "", 100);
    recorder.answered(0, 1_000 * MICRO, 200, "", 300);
    assertThat(recorder.statuses()).containsEntry(503, 1L).containsEntry(200, 1L);
    assertThat(recorder.max()).isLessThan(2_000);
    assertThat(recorder.meanBodyBytes()).isEqualTo(200);
  }

  @Test
  void failures_are_counted_by_status_and_error_code() {
    recorder.answered(0, 1, 401, "stale", 0);
    recorder.answered(0, 1, 401, "stale", 0);
    recorder.answered(0, 1, 502, "", 0);
    recorder.answered(0, 1, 200, "", 0);
    recorder.unanswered(0);
    assertThat(recorder.failures()).isEqualTo(Map.of("401 stale", 2L, "502", 1L, "unanswered", 1L));
  }

  @Test
  void throughput_is_measured_in_intervals() {
    long second = 1_000_000 * MICRO;
    recorder.measure(0, 12 * second);
    for (int at : List.of(0, 0, 1, 1, 2, 3, 4, 5, 6, 11, 12)) {
      recorder.answered(0, at * second, 200, "", 0);
    }
    assertThat(recorder.throughput().values()).containsExactly(2.0, 1.0, 1.0, 0.5, 0.0, 0.5);
    assertThat(recorder.throughput().median()).isEqualTo(0.75);
  }
}
