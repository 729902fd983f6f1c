package dev.parley.node.monitoring;

import static java.util.Objects.requireNonNull;

import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Caches a response of the store for `GET /node`, which everybody may call. Confined to one Vert.x
/// context.
public final class CachedReply<T extends @Nullable Object> {

  private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// A short store timeout, so that `GET /node` responds even while the store is busy.
  private static final long TIMEOUT_MS = 400;

  private final Supplier<Future<T>> question;
  private final LongSupplier nanoTime;
  private @Nullable T known;
  private @Nullable Future<T> asked;
  private long askedAt;

  /// @param initial the value returned until the store has responded
  public CachedReply(Supplier<Future<T>> question, @Nullable T initial, LongSupplier nanoTime) {
    this.question = question;
    this.known = initial;
    this.nanoTime = nanoTime;
  }

  /// The response, at most a second old unless the store is busy. Never fails.
  public Future<T> latest() {
    long now = nanoTime.getAsLong();
    if (asked == null || now - askedAt > MAX_AGE_NANOS) {
      askedAt = now;
      asked =
          question
              .get()
              .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
              .map(this::remember)
              .otherwise(_ -> known);
    }
    return asked;
  }

  /// Caches a reply. An equal reply keeps the previous instance, so that callers can compare by
  /// identity.
  private T remember(T answer) {
    known = answer.equals(known) ? known : answer;
    return requireNonNull(known);
  }
}
