package dev.parley.cli.node;

import dev.parley.base.LogThrottle;
import dev.parley.base.netty.ThreadChecker;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs a warning about blocked threads, at most once a minute; stack traces at debug level.
final class BlockedThreads {

  private static final Logger LOG = LoggerFactory.getLogger(BlockedThreads.class);

  /// The shortest blocking that is logged. Shorter ones appear only in the metrics.
  private static final long MIN_DELAY = TimeUnit.SECONDS.toNanos(1);

  private final LogThrottle warnings = LogThrottle.oncePerMinute();

  BlockedThreads() {}

  static void report(Vertx vertx) {
    ThreadChecker.onBlocked(vertx, new BlockedThreads()::blocked);
  }

  void blocked(Thread thread, long nanos) {
    if (LOG.isDebugEnabled()) {
      String stack = Arrays.toString(thread.getStackTrace());
      LOG.debug("{} is blocked in {}", thread.getName(), stack);
    }
    if (nanos < MIN_DELAY || !warnings.tryAcquire()) {
      return;
    }
    double seconds = nanos / 1e9;
    LOG.warn(
        thread.getName().contains("eventloop")
            ? "clients and peers had to wait for {} s: the machine is overloaded, or was suspended"
            : "a task had to wait for the disk or the CPU for {} s: the machine is overloaded",
        String.format(Locale.ROOT, "%.1f", seconds));
  }
}
