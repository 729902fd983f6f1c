package dev.parley.node.store.rows;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the progress of a rebuild step every few seconds.
final class RebuildProgress implements LongConsumer {

  private static final Logger LOG = LoggerFactory.getLogger(RebuildProgress.class);

  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final String step;
  private final long expected;
  private long done;
  private long reportedAt = System.nanoTime();

  /// @param expected about how many records the step reads
  RebuildProgress(String step, long expected) {
    this.step = step;
    this.expected = expected;
  }

  /// Adds the number of records read since the last call.
  @Override
  public void accept(long records) {
    done += records;
    if (System.nanoTime() - reportedAt >= INTERVAL_NANOS) {
      reportedAt = System.nanoTime();
      LOG.info("rebuilding {}: {} of about {} records", step, done, Math.max(done, expected));
    }
  }
}
