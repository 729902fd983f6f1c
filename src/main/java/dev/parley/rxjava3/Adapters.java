package dev.parley.rxjava3;

import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Maybe;
import io.reactivex.rxjava3.core.Single;
import io.vertx.core.Future;
import io.vertx.core.streams.ReadStream;
import io.vertx.rxjava3.CompletableHelper;
import io.vertx.rxjava3.FlowableHelper;
import io.vertx.rxjava3.SingleHelper;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Turns calls of the API with futures into cold sources: each subscription makes the call anew, and
 * gets as an error what the call throws.
 */
final class Adapters {

  private Adapters() {}

  static <T> Single<T> single(Supplier<Future<T>> call) {
    return SingleHelper.toSingle(done -> call.get().onComplete(done));
  }

  static <T> Maybe<T> maybe(Supplier<Future<Optional<T>>> call) {
    return single(call).mapOptional(result -> result);
  }

  static Completable completable(Supplier<Future<Void>> call) {
    return CompletableHelper.toCompletable(done -> call.get().onComplete(done));
  }

  static <T> Flowable<T> flowable(Supplier<ReadStream<T>> open) {
    return Flowable.defer(() -> FlowableHelper.toFlowable(open.get()));
  }

  /**
   * The items of all pages. It fetches at most two pages ahead of the one that the subscriber
   * reads.
   *
   * @param first the cursor to begin at; may be null
   * @param next the cursor of the page after this one, null at the end
   */
  static <P, T> Flowable<T> paged(
      String first,
      Function<String, Single<P>> fetch,
      Function<P, String> next,
      Function<P, List<T>> items) {
    return Flowable.defer(
        () -> {
          AtomicReference<String> cursor = new AtomicReference<>(first);
          return Single.defer(() -> fetch.apply(cursor.get()))
              .doOnSuccess(page -> cursor.set(next.apply(page)))
              .repeatUntil(() -> cursor.get() == null)
              .concatMapIterable(items::apply, 1);
        });
  }
}
