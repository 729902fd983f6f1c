package dev.parley.node.startup;

import io.vertx.core.Vertx;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs a warning when the process has almost reached its limit of open files.
final class OpenFilesWatch {

  private static final Logger LOG = LoggerFactory.getLogger(OpenFilesWatch.class);

  private static final long CHECK_MS = 5_000;

  private static final int MIN_FREE = 32;

  private final LongSupplier limit;
  private final LongSupplier open;
  private boolean warned;

  private OpenFilesWatch(LongSupplier limit, LongSupplier open) {
    this.limit = limit;
    this.open = open;
  }

  /// Monitors the number of open files until the current verticle is undeployed.
  static void start(Vertx vertx, LongSupplier limit, LongSupplier open) {
    OpenFilesWatch watch = new OpenFilesWatch(limit, open);
    vertx.setPeriodic(
        CHECK_MS,
        _ ->
            vertx
                .executeBlocking(watch::check)
                .onFailure(
                    failure -> LOG.warn("cannot count the open files: {}", failure.toString())));
  }

  private @Nullable Void check() {
    long max = limit.getAsLong();
    long now = open.getAsLong();
    boolean few = max - now < MIN_FREE;
    if (few && !warned) {
      LOG.warn(
          "{} of {} files are open (ulimit -n): new clients and peers must wait; raise the limit",
          now,
          max);
    } else if (warned && !few) {
      LOG.info("files can be opened again: {} of {} are open", now, max);
    }
    warned = few;
    return null;
  }
}
