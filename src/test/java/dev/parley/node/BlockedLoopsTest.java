package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.channels.Selector;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// Tests the detection of blocked event loops, on which other tests rely.
class BlockedLoopsTest {

  @Test
  void a_loop_that_blocks_is_detected() {
    Vertx vertx = Vertx.vertx(BlockedLoops.options());
    BlockedLoops loops = BlockedLoops.watch(vertx);
    CountDownLatch caught = new CountDownLatch(1);
    vertx.runOnContext(_ -> {
      try {
        caught.await();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });

    await()
        .untilAsserted(
            () -> assertThatThrownBy(loops::requireNone).isInstanceOf(AssertionError.class));
    caught.countDown();
    await(vertx.close());
  }

  @Test
  void a_long_computation_on_a_loop_is_detected_if_enabled() {
    Vertx vertx = Vertx.vertx(BlockedLoops.options());
    BlockedLoops lenient = BlockedLoops.watch(vertx);
    BlockedLoops loops = BlockedLoops.watchWork(vertx);
    AtomicBoolean caught = new AtomicBoolean();
    vertx.setTimer(
        100,
        _ -> {
          while (!caught.get()) {
            Thread.onSpinWait();
          }
        });

    await()
        .untilAsserted(
            () -> assertThatThrownBy(loops::requireNone).isInstanceOf(AssertionError.class));
    caught.set(true);
    lenient.requireNone();
    await(vertx.close());
  }

  @Test
  void many_short_turns_are_not_taken_for_a_long_one() {
    Vertx vertx = Vertx.vertx(BlockedLoops.options());
    BlockedLoops loops = BlockedLoops.watchWork(vertx);
    Promise<Void> done = Promise.promise();
    vertx.setTimer(
        100,
        _ -> {
          for (int i = 0; i < 30; i++) {
            vertx.runOnContext(_ -> work(10));
          }
          vertx.runOnContext(_ -> stallWithoutWork(300));
          vertx.runOnContext(_ -> done.complete());
        });

    await(done.future());
    loops.requireNone();
    await(vertx.close());
  }

  private static void work(long millis) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long end = threads.getCurrentThreadCpuTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (threads.getCurrentThreadCpuTime() < end) {
      Thread.onSpinWait();
    }
  }

  /// Looks like a thread that the operating system does not schedule.
  private static void stallWithoutWork(long millis) {
    try (Selector selector = Selector.open()) {
      selector.select(millis);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
