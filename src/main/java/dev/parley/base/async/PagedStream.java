package dev.parley.base.async;

import static java.util.Objects.requireNonNull;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Streams the items of a paginated list. The next page is requested only when the previous one has
/// been delivered and there is demand. Thread-safe; handlers run one at a time, outside the lock.
public final class PagedStream<P, T> implements ReadStream<T> {

  private final Function<@Nullable String, Future<P>> fetchPage;
  private final Function<P, @Nullable String> nextCursor;
  private final Function<P, List<T>> items;
  private final Queue<T> buffered = new ArrayDeque<>();

  private @Nullable Handler<T> handler;
  private @Nullable Handler<Void> endHandler;
  private @Nullable Handler<Throwable> exceptionHandler;
  private long demand = Long.MAX_VALUE;
  private @Nullable String cursor;
  private @Nullable Throwable failure;
  private boolean hasMorePages = true;
  private boolean isFetching;
  private boolean isDraining;
  private boolean isTerminated;

  /// Creates a stream that starts when it gets a handler.
  ///
  /// @param cursor the cursor of the first page
  /// @param nextCursor returns null for the last page
  public PagedStream(
      @Nullable String cursor,
      Function<@Nullable String, Future<P>> fetchPage,
      Function<P, @Nullable String> nextCursor,
      Function<P, List<T>> items) {
    this.cursor = cursor;
    this.fetchPage = fetchPage;
    this.nextCursor = nextCursor;
    this.items = items;
  }

  @Override
  public ReadStream<T> handler(Handler<T> newHandler) {
    return update(() -> handler = newHandler);
  }

  @Override
  public ReadStream<T> endHandler(Handler<Void> newHandler) {
    return update(() -> endHandler = newHandler);
  }

  @Override
  public ReadStream<T> exceptionHandler(Handler<Throwable> newHandler) {
    return update(() -> exceptionHandler = newHandler);
  }

  @Override
  public ReadStream<T> pause() {
    return update(() -> demand = 0);
  }

  @Override
  public ReadStream<T> resume() {
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public ReadStream<T> fetch(long amount) {
    if (amount < 0) {
      throw new IllegalArgumentException("the amount to fetch must not be negative");
    }
    return update(() -> demand += Math.min(amount, Long.MAX_VALUE - demand));
  }

  /// Changes the state, then drains in a loop so that synchronous pages do not grow the stack.
  private ReadStream<T> update(Runnable change) {
    synchronized (this) {
      change.run();
      if (isDraining) {
        return this;
      }
      isDraining = true;
    }
    for (Runnable step = nextStep(); step != null; step = nextStep()) {
      step.run();
    }
    return this;
  }

  /// Returns the drain loop's next action, or ends the loop if there is none.
  private synchronized @Nullable Runnable nextStep() {
    Runnable step = null;
    if (handler != null && !isTerminated && !isFetching) {
      boolean isOver = failure != null || buffered.isEmpty() && !hasMorePages;
      step = isOver ? terminalStep() : demand > 0 ? readStep() : null;
    }
    isDraining = step != null;
    return step;
  }

  /// Returns the call of the end or exception handler. The outcome is retained until that handler
  /// is set, even after the last item.
  private @Nullable Runnable terminalStep() {
    Runnable step = failure == null ? bind(endHandler, null) : bind(exceptionHandler, failure);
    isTerminated = step != null;
    return step;
  }

  private Runnable readStep() {
    if (buffered.isEmpty()) {
      isFetching = true;
      String after = cursor;
      return failingOnError(() -> fetchPage.apply(after).onComplete(this::addPage, this::fail));
    }
    demand -= demand == Long.MAX_VALUE ? 0 : 1;
    return failingOnError(requireNonNull(bind(handler, buffered.remove())));
  }

  private void addPage(P page) {
    update(() -> {
      isFetching = false;
      buffered.addAll(items.apply(page));
      cursor = nextCursor.apply(page);
      hasMorePages = cursor != null;
    });
  }

  private void fail(Throwable cause) {
    update(() -> {
      isFetching = false;
      failure = cause;
    });
  }

  private Runnable failingOnError(Runnable step) {
    return () -> {
      try {
        step.run();
      } catch (RuntimeException e) {
        fail(e);
      }
    };
  }

  private static <E> @Nullable Runnable bind(@Nullable Handler<E> target, @Nullable E event) {
    return target == null ? null : () -> target.handle(event);
  }
}
