package dev.parley.cli.chat.interactive;

import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The one thread that changes an {@link InteractiveModel} and shows it. */
public final class ModelThread implements Executor {

  /** The time between two runs of the regular work. */
  public static final long TICK_MS = 15_000;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "chat"));
  private final Consumer<Throwable> failed;
  private final Runnable show;

  private boolean isShowDue;

  /**
   * @param failed gets what a task throws
   * @param show runs after each task, but only once for all that are queued
   */
  public ModelThread(Consumer<Throwable> failed, Runnable show) {
    this.failed = failed;
    this.show = show;
  }

  @Override
  public void execute(Runnable task) {
    try {
      thread.execute(() -> run(task));
    } catch (RejectedExecutionException e) {
      // The user has left.
    }
  }

  /** Runs a task and waits for its result; empty if it fails. */
  public <T> Optional<T> call(Supplier<Optional<T>> task) throws InterruptedException {
    try {
      return thread.submit(() -> attempt(task)).get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  public ScheduledFuture<?> schedule(Runnable task, long ms) {
    return thread.schedule(() -> run(task), ms, TimeUnit.MILLISECONDS);
  }

  public void onTick(Runnable task) {
    thread.scheduleWithFixedDelay(() -> run(task), TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
  }

  public void stop() throws InterruptedException {
    thread.shutdownNow();
    thread.awaitTermination(1, TimeUnit.SECONDS);
  }

  private void run(Runnable task) {
    attempt(
        () -> {
          task.run();
          return Optional.empty();
        });
  }

  private <T> Optional<T> attempt(Supplier<Optional<T>> task) {
    showSoon();
    try {
      return task.get();
    } catch (RuntimeException e) {
      failed.accept(e);
      return Optional.empty();
    }
  }

  private void showSoon() {
    if (!isShowDue) {
      isShowDue = true;
      thread.execute(
          () -> {
            isShowDue = false;
            show.run();
          });
    }
  }
}
