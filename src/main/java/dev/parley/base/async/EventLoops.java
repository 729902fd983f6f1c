package dev.parley.base.async;

import io.vertx.core.Context;

/// Enforces that an event loop never blocks.
public final class EventLoops {

  private EventLoops() {}

  /// Call this before an operation that may block. On an event loop, it could deadlock every
  /// connection of that loop, including those of an application that embeds Parley.
  ///
  /// @throws IllegalStateException if the caller is on an event loop
  public static void requireOtherThread(String operation) {
    if (Context.isOnEventLoopThread()) {
      throw new IllegalStateException(
          operation + " would block the event loop " + Thread.currentThread().getName());
    }
  }
}
