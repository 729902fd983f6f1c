package dev.parley.base.netty;

import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.function.ObjLongConsumer;

/// The blocked-thread checker of Vert.x, whose public API can only log a stack trace each second.
public final class ThreadChecker {

  private ThreadChecker() {}

  /// Passes each blocked thread to a handler, with the nanoseconds for which it has blocked.
  public static void onBlocked(Vertx vertx, ObjLongConsumer<Thread> handler) {
    ((VertxInternal) vertx)
        .blockedThreadChecker()
        .setThreadBlockedHandler(event -> handler.accept(event.thread(), event.duration()));
  }
}
