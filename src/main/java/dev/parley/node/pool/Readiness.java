package dev.parley.node.pool;

import static java.util.Objects.requireNonNull;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Whether a load balancer should send requests to this node. A balancer with health checks learns
/// it from the probe. One without them learns it from refusals, and tries the next node.
/// Thread-safe.
public final class Readiness {

  /// The grace period at shutdown, in which peers fetch the last records and pieces from this node.
  private static final long CLOSING_MS = 1_000;

  private enum State {
    CATCHING_UP,
    READY,
    /// The readiness probe fails, but requests are still served.
    DRAINING,
    CLOSING
  }

  private final PoolOptions options;
  private final AtomicReference<State> state;
  private @Nullable Future<Void> drained;

  public Readiness(PoolOptions options) {
    this.options = options;
    // Without a balancer, no other node would get the requests that this one refuses.
    state = new AtomicReference<>(options.drain().isZero() ? State.READY : State.CATCHING_UP);
  }

  public boolean isReady() {
    return state.get() == State.READY;
  }

  public boolean isCatchingUp() {
    return state.get() == State.CATCHING_UP;
  }

  public void caughtUp() {
    state.compareAndSet(State.CATCHING_UP, State.READY);
  }

  /// Why a request is rejected; null if it is not. Only requests that came through a proxy are
  /// rejected, so that the operator can still ask the node directly.
  public @Nullable String refusal(HttpServerRequest request) {
    String reason =
        switch (requireNonNull(state.get())) {
          case READY, DRAINING -> null;
          case CATCHING_UP -> "this node is catching up with the others: try again";
          case CLOSING -> "this node is stopping: try again";
        };
    return reason != null && request.headers().contains("x-forwarded-for") ? reason : null;
  }

  /// Starts draining: the readiness probe fails from now on. The future completes when the node may
  /// close its port.
  public synchronized Future<Void> drain(Vertx vertx) {
    if (drained == null) {
      boolean drains = !options.drain().isZero();
      drained =
          drains && state.compareAndSet(State.READY, State.DRAINING)
              ? vertx.timer(options.drain().toMillis()).compose(_ -> close(vertx))
              : Future.succeededFuture();
    }
    return drained;
  }

  private Future<Void> close(Vertx vertx) {
    state.set(State.CLOSING);
    return vertx.timer(CLOSING_MS);
  }
}
