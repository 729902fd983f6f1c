package dev.parley.host;

import static java.util.Objects.requireNonNull;

import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks the application whose session a request belongs to. Thread-safe.
final class Sessions {

  private static final Logger LOG = LoggerFactory.getLogger(ChatHost.class);

  /// Shorter than the web client's timeout. A waiting request holds some of the node's memory.
  private static final long TIMEOUT_SECONDS = 10;

  private final Function<RoutingContext, Future<@Nullable String>> userId;
  private final KeyDerivation keys;
  private final AtomicBoolean isFailing = new AtomicBoolean();

  Sessions(Function<RoutingContext, Future<@Nullable String>> userId, KeyDerivation keys) {
    this.userId = userId;
    this.keys = keys;
  }

  /// Returns the error for a failed lookup, which clients take for an outage.
  static HttpError outage() {
    return HttpError.because(ErrorCode.UNAVAILABLE, "the application cannot check the session now");
  }

  /// Returns the account of the logged-in user; empty if there is none. The future completes on the
  /// caller's context, whichever thread completes the application's.
  Future<Optional<HostedAccount>> userOf(RoutingContext request) {
    Future<@Nullable String> answer =
        Future.succeededFuture(request)
            .compose(routing ->
                requireNonNull(
                    userId.apply(routing), "the function returned null instead of a future"));
    Future<@Nullable String> id =
        answer.isComplete()
            ? answer
            : Future.fromCompletionStage(
                    answer.toCompletionStage(), request.vertx().getOrCreateContext())
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    return id.map(found -> Optional.ofNullable(found).map(keys::user))
        .andThen(result -> report(result.cause()));
  }

  /// Logs only the first failure of an outage, since every request repeats it.
  private void report(@Nullable Throwable failure) {
    boolean wasFailing = isFailing.getAndSet(failure != null);
    if (failure != null && !wasFailing) {
      LOG.warn(
          "the application cannot tell who is logged in, so the chat responds with 503", failure);
    }
  }
}
