package dev.parley.node.push;

import dev.parley.base.TokenBuckets;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Address;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Passes a user's request for a test push from any event loop to the [PushSender]. Thread-safe.
public final class TestPushes {

  private static final int INTERVAL_SECONDS = 10;
  private static final int BURST = 3;

  private record Target(Context context, PushSender sender) {}

  /// A token is one second, so a test costs as many as its interval has.
  private final TokenBuckets<Address> limit =
      new TokenBuckets<>(1, BURST * INTERVAL_SECONDS, Subscriptions.MAX);

  private @Nullable Target target;

  synchronized void sendWith(Context context, PushSender sender) {
    target = new Target(context, sender);
  }

  /// Sends a push once. The result completes on the caller's context.
  synchronized Future<PushOutcome> send(Subscription to) {
    if (target == null) {
      throw HttpError.because(ErrorCode.UNAVAILABLE, "this node is starting");
    }
    if (!limit.tryTake(
        to.user(), INTERVAL_SECONDS, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))) {
      throw HttpError.rateLimited("user", TimeUnit.SECONDS.toNanos(INTERVAL_SECONDS));
    }
    PushSender sender = target.sender();
    CompletableFuture<PushOutcome> outcome = new CompletableFuture<>();
    target.context().runOnContext(_ -> sender.sendOnce(to).onSuccess(outcome::complete));
    return Future.fromCompletionStage(outcome, Vertx.currentContext());
  }
}
