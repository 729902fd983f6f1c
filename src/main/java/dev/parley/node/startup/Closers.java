package dev.parley.node.startup;

import dev.parley.base.async.AsyncLoop;
import dev.parley.base.failure.FailureText;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Closes what a node has opened, in reverse order. Thread-safe.
public final class Closers {

  private static final Logger LOG = LoggerFactory.getLogger(Closers.class);

  private final Deque<Supplier<Future<?>>> stack = new ConcurrentLinkedDeque<>();
  private final AtomicBoolean isClosing = new AtomicBoolean();
  private final Promise<Void> closed = Promise.promise();

  void add(Supplier<Future<?>> closer) {
    stack.push(closer);
  }

  /// Deploys a verticle, and registers its undeployment.
  Future<String> deploy(Vertx vertx, Deployable verticle) {
    return vertx
        .deployVerticle(verticle)
        .andThen(id -> {
          if (id.succeeded()) {
            add(() -> vertx.undeploy(id.result()));
          }
        });
  }

  public boolean isClosing() {
    return isClosing.get();
  }

  /// Closes all resources, and continues after failures. Idempotent; the future never fails.
  public Future<Void> close() {
    if (isClosing.compareAndSet(false, true)) {
      AsyncLoop.whileTrue(() -> !stack.isEmpty(), this::closeNext).onComplete(closed);
    }
    return closed.future();
  }

  private Future<?> closeNext() {
    return Future.succeededFuture()
        .compose(_ -> stack.pop().get())
        .onFailure(Closers::log)
        .otherwiseEmpty();
  }

  /// Logs a failure to close. An unknown deployment is expected, since Vert.x undeploys child
  /// verticles first.
  private static void log(Throwable failure) {
    LOG.atLevel(failure instanceof IllegalStateException ? Level.DEBUG : Level.WARN)
        .log("a part of the node has failed to close: {}", FailureText.of(failure));
  }
}
