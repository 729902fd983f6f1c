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
import java.util.Optional;
import java.util.function.Supplier;

/// Turns calls of the API with futures into cold sources: each subscription makes the call anew,
/// and gets as an error what the call throws.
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
}
