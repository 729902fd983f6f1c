package dev.parley;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionEvaluationListener;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.EvaluatedCondition;
import org.awaitility.core.TimeoutEvent;

/// The one way in which tests wait in real time. Simulations advance their virtual time instead. A
/// timeout prints a [ThreadDump] at once, before the test's cleanup ends those threads.
public final class Wait {

  /// Generous, since ten seconds can pass on a busy machine.
  public static final Duration LIMIT = Duration.ofMinutes(1);

  /// Whether this is the gate, in which no wait may exceed [#LIMIT].
  static final boolean IS_GATE = Boolean.getBoolean("parley.gate");

  /// For bulk work, such as writing until a disk is full, and for fixtures that such tests use.
  public static final Duration LONG = IS_GATE ? LIMIT : Duration.ofMinutes(5);

  private Wait() {}

  /// Waits for a condition: `await().until(…)`. Polls at once, then every 10 to 100 ms.
  public static ConditionFactory await() {
    return Awaitility.await()
        .atMost(LIMIT)
        .conditionEvaluationListener(new TimeoutListener())
        .pollDelay(Duration.ZERO)
        .pollInterval((polls, _) -> Duration.ofMillis(Math.min(100, 10L * polls)))
        // Otherwise a wait fails for an exception in any thread, also in one of another test class.
        .dontCatchUncaughtExceptions();
  }

  /// The result of a future. Its failure is thrown as the cause of a CompletionException.
  public static <T> T await(Future<T> future) {
    return await(future, LIMIT);
  }

  public static <T> T await(Future<T> future, Duration limit) {
    return await(future.toCompletionStage().toCompletableFuture(), limit);
  }

  public static <T> T await(java.util.concurrent.Future<T> future) {
    return await(future, LIMIT);
  }

  public static <T> T await(java.util.concurrent.Future<T> future, Duration limit) {
    try {
      return future.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    } catch (TimeoutException e) {
      printThreads();
      throw new AssertionError("no result after " + limit.toSeconds() + " s", e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /// The failure of a future that must fail.
  public static Throwable failure(Future<?> future) {
    try {
      throw new AssertionError("expected a failure, but got " + await(future));
    } catch (CompletionException e) {
      return e.getCause();
    }
  }

  /// Takes the next element of a queue.
  public static <T> T next(BlockingQueue<T> queue) {
    try {
      T next = queue.poll(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
      if (next == null) {
        printThreads();
        throw new AssertionError("nothing arrived in " + LIMIT.toSeconds() + " s");
      }
      return next;
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private static void printThreads() {
    ProgressReport.CONSOLE.println(
        "\nA wait has timed out in " + ThreadDump.of(Thread.currentThread()));
  }

  private static final class TimeoutListener implements ConditionEvaluationListener<Object> {

    @Override
    public void conditionEvaluated(EvaluatedCondition<Object> condition) {}

    @Override
    public void onTimeout(TimeoutEvent event) {
      printThreads();
    }
  }

  private static AssertionError interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new AssertionError("interrupted while waiting", cause);
  }
}
