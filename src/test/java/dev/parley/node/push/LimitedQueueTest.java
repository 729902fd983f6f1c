package dev.parley.node.push;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.LoggedErrors;
import dev.parley.node.bus.Refusal;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LimitedQueueTest {

  private final List<String> errors = new ArrayList<>();

  @BeforeEach
  void collectErrors() {
    LoggedErrors.sendTo(errors::add);
  }

  @Test
  void a_task_that_throws_does_not_stop_later_ones() {
    List<Integer> done = new ArrayList<>();
    LimitedQueue<Integer> queue =
        new LimitedQueue<>(1, divisor -> Future.succeededFuture(done.add(6 / divisor)));

    List.of(0, 2, 0, 3).forEach(queue::add);

    assertThat(done).containsExactly(3, 2);
  }

  @Test
  void of_several_failures_the_first_unexpected_one_is_logged() {
    LimitedQueue<Throwable> queue = new LimitedQueue<>(1, Future::failedFuture);

    queue.add(Refusal.OVERLOADED.toException("too many queries wait"));
    queue.add(new IllegalStateException("first bug"));
    queue.add(new IllegalStateException("second bug"));

    assertThat(errors).singleElement().asString().contains("first bug");
  }
}
