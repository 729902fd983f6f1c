package dev.parley.client.files;

import dev.parley.base.Backoff;
import dev.parley.base.async.AsyncLoop;
import dev.parley.client.http.SignedRequests;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Retries one step of a transfer with backoff, until it has failed for too long without progress.
final class TransferRetries {

  static final Duration DEFAULT = Duration.ofMinutes(1);

  private static final Backoff BACKOFF = new Backoff(100, 3_000);

  private final SignedRequests requests;
  private final Duration limit;
  private final Predicate<Throwable> isTemporary;
  private final AtomicInteger failures = new AtomicInteger();
  private volatile long failingSince;

  TransferRetries(SignedRequests requests, Duration limit, Predicate<Throwable> isTemporary) {
    this.requests = requests;
    this.limit = limit;
    this.isTemporary = isTemporary;
  }

  <T> Future<T> run(Supplier<Future<T>> step) {
    AtomicReference<T> result = new AtomicReference<>();
    return AsyncLoop.repeat(() ->
            step.get()
                .map(value -> {
                  result.set(value);
                  return false;
                })
                .recover(failure -> pause(failure).map(true)))
        .map(_ -> result.get());
  }

  /// Resets the backoff and the retry timeout.
  void progressed() {
    failures.set(0);
  }

  private Future<Void> pause(Throwable failure) {
    if (failures.get() == 0) {
      failingSince = System.nanoTime();
    }
    boolean hasTime = Duration.ofNanos(System.nanoTime() - failingSince).compareTo(limit) < 0;
    if (!hasTime || !isTemporary.test(failure)) {
      return Future.failedFuture(failure);
    }
    return requests.pause(
        BACKOFF.jittered(failures.getAndIncrement(), ThreadLocalRandom.current()));
  }
}
