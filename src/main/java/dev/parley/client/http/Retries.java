package dev.parley.client.http;

import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.UnreachableException;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Retries one request with backoff; see [ClientOptions#withRetry].
public final class Retries {

  /// How often a read may fail while the node serves other requests. Another user may have made it
  /// too expensive, for example with a huge group, and must not be able to hold up a client
  /// forever.
  public static final int MAX_FAILURES = 5;

  /// Attached to the failure of a read that has reached [#MAX_FAILURES].
  private static final class GivenUp extends RuntimeException {

    private static final long serialVersionUID = 1;

    GivenUp() {
      super(
          "failed " + MAX_FAILURES + " times while the node answered other requests",
          null,
          false,
          false);
    }
  }

  private final SignedRequests requests;
  private final Duration limit;
  private final RetryDelay backoff = new RetryDelay();
  private final long startNanos = System.nanoTime();
  private boolean repeated;
  private int failures;

  Retries(SignedRequests requests, Duration limit) {
    this.requests = requests;
    this.limit = limit;
  }

  /// Whether the same request may succeed later, because the node is unreachable or overloaded.
  public static boolean isTemporary(@Nullable Throwable failure) {
    if (failure instanceof ApiException refusal && !refusal.isDailyLimit()) {
      int status = refusal.status();
      // Treats a 404 without a code as temporary: an application sends it while its embedded node
      // is not mounted.
      boolean isAbsent = status == 404 && refusal.code().isEmpty();
      boolean isFull = refusal.code().equals("disk_low");
      return status >= 500 && !isFull || status == 408 || status == 429 || isAbsent;
    }
    return failure instanceof UnconfirmedException
        ? isTemporary(failure.getCause())
        : failure instanceof UnreachableException;
  }

  /// Whether the read has already failed [#MAX_FAILURES] times, so callers need not repeat it.
  public static boolean wasGivenUp(Throwable failure) {
    return Stream.of(failure.getSuppressed()).anyMatch(GivenUp.class::isInstance);
  }

  <T> Future<T> read(Supplier<Future<T>> request) {
    return request
        .get()
        .recover(failure ->
            isTemporary(failure) && hasTime()
                ? isPermanent(failure)
                    .compose(hopeless ->
                        hopeless ? giveUp(failure) : pause(failure).compose(_ -> read(request)))
                : Future.failedFuture(failure));
  }

  private static <T> Future<T> giveUp(Throwable failure) {
    failure.addSuppressed(new GivenUp());
    return Future.failedFuture(failure);
  }

  private Future<Boolean> isPermanent(Throwable failure) {
    return failure instanceof ApiException refusal && refusal.status() == 429
        ? Future.succeededFuture(false)
        : requests.isServed().map(served -> served && ++failures == MAX_FAILURES);
  }

  /// @param isExpired whether the record has become too old during the retries, and it is safe to
  ///   sign it again
  <T> Future<T> write(Supplier<Future<T>> request, BooleanSupplier isExpired) {
    return request
        .get()
        .recover(failure ->
            (isTemporary(failure) || repeated && isExpired.getAsBoolean()) && hasTime()
                ? pause(failure).compose(_ -> write(request, isExpired))
                : Future.failedFuture(failure));
  }

  private boolean hasTime() {
    return Duration.ofNanos(System.nanoTime() - startNanos).compareTo(limit) < 0;
  }

  private Future<Void> pause(Throwable failure) {
    if (!repeated) {
      LoggerFactory.getLogger(ParleyClient.class)
          .warn("Request failed, retrying: {}", failure.getMessage());
    }
    repeated = true;
    backoff.failed();
    return requests.pause(backoff.delayMs());
  }
}
