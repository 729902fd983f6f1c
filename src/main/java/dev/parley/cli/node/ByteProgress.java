package dev.parley.cli.node;

import dev.parley.node.backup.BackupProgress;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;

/// Prints the share of the bytes that is done, every two seconds. A short run prints nothing.
final class ByteProgress implements BackupProgress {

  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final PrintWriter err;
  private final String activity;
  private long printed = System.nanoTime();

  ByteProgress(PrintWriter err, String activity) {
    this.err = err;
    this.activity = activity;
  }

  @Override
  public void at(long doneBytes, long totalBytes) {
    if (System.nanoTime() - printed >= PERIOD_NANOS) {
      printed = System.nanoTime();
      long percent = Math.min(99, 100 * doneBytes / Math.max(1, totalBytes));
      err.println(activity + ": " + percent + " %");
      err.flush();
    }
  }
}
