package dev.parley.node.http.operator;

import static java.util.Objects.requireNonNull;

import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;

/// Changes the log level temporarily. Thread-safe.
public final class LogLevel {

  private final Vertx vertx;
  private final @Nullable LogControl control;
  private final @Nullable String usual;
  private long timer = -1;
  private long untilMs;

  /// @param control null if the level cannot be changed
  public LogLevel(Vertx vertx, @Nullable LogControl control) {
    this.vertx = vertx;
    this.control = control;
    this.usual = control == null ? null : control.level();
  }

  /// The current level; null if it cannot be changed.
  @Nullable String level() {
    return control == null ? null : control.level();
  }

  /// When the normal level is restored; 0 if the level is not changed.
  synchronized long untilMs() {
    return untilMs;
  }

  synchronized void change(String level, long nowMs, long durationMs) {
    if (timer >= 0) {
      vertx.cancelTimer(timer);
    }
    requireNonNull(control).level(level);
    untilMs = nowMs + durationMs;
    timer = vertx.setTimer(durationMs, _ -> restore());
  }

  /// Restores the normal level. Also called when the node stops.
  public synchronized void restore() {
    if (timer >= 0) {
      vertx.cancelTimer(timer);
      requireNonNull(control).level(requireNonNull(usual));
      timer = -1;
      untilMs = 0;
    }
  }
}
