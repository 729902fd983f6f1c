package dev.parley.base.async;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AsyncLoopTest {

  @Test
  void a_step_starts_when_the_one_before_it_has_ended() {
    List<Promise<String>> steps = new ArrayList<>();
    Future<List<String>> results =
        AsyncLoop.map(List.of(1, 2), _ -> Future.<String>future(steps::add));

    assertThat(steps).hasSize(1);
    steps.get(0).complete("one");
    steps.get(1).complete();
    assertThat(results.result()).containsExactly("one", null);
  }

  @Test
  void steps_that_complete_at_once_do_not_overflow_the_stack() {
    AtomicInteger left = new AtomicInteger(100_000);

    Future<Void> loop =
        AsyncLoop.whileTrue(() -> left.decrementAndGet() > 0, Future::succeededFuture);

    assertThat(loop.succeeded()).isTrue();
    assertThat(left).hasValue(0);
  }

  @Test
  void a_step_that_throws_ends_the_loop() {
    List<Integer> quotients = new ArrayList<>();

    Future<Void> loop =
        AsyncLoop.forEach(List.of(1, 0, 2), n -> Future.succeededFuture(quotients.add(2 / n)));

    assertThat(loop.cause()).isInstanceOf(ArithmeticException.class);
    assertThat(quotients).containsExactly(2);
  }
}
