package dev.parley.node.store.db;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.StoreCondition.TableCheck;
import dev.parley.node.store.TestStore;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class StalledWriteTest {

  private final AtomicLong nanos = new AtomicLong();
  private final StoreHealth health = new StoreHealth(nanos::get);

  @Test
  void a_commit_that_has_not_ended_is_reported(Vertx vertx, @TempDir Path directory) {
    try (TestStore store = new TestStore(directory)) {
      AtomicInteger queued = new AtomicInteger();
      WriteQueue<String> queue =
          new WriteQueue<>(
              vertx.getOrCreateContext(),
              new WriteQueue.Bounds<>(_ -> 1, 10, _ -> 1, 10, true),
              queued,
              new DiskGuard(store.options, store.database, health),
              health,
              taken -> {
                pass(20);
                taken.getFirst().reply(longestSeconds());
              });
      vertx.eventBus().<String>consumer("writer", queue::add);

      assertThat(await(vertx.eventBus().<Long>request("writer", "")).body()).isEqualTo(20);
    }
  }

  @Test
  void a_slow_write_is_remembered_for_a_minute_although_fast_ones_follow() {
    health.timeWrite(() -> pass(20));
    pass(50);
    health.timeWrite(() -> pass(1));
    assertThat(longestSeconds()).isEqualTo(20);

    pass(10);
    health.timeWrite(() -> pass(1));
    assertThat(longestSeconds()).isEqualTo(1);
  }

  private void pass(int seconds) {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
  }

  private long longestSeconds() {
    return TimeUnit.MICROSECONDS.toSeconds(health.condition(TableCheck.NONE).longestWriteMicros());
  }
}
