package dev.parley.cli;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Requests a full garbage collection when the old generation has doubled since the last one. In
 * Java 25, the serial collector expands that generation up to the maximum heap before it collects
 * it, so a server would keep gigabytes of garbage.
 *
 * <p>Only the command line starts this. An embedded node leaves its host's collector alone.
 */
final class FullGcTrigger {

  /** The name that only the serial collector gives to its old generation. */
  private static final String OLD_GENERATION = "Tenured Gen";

  /** Less garbage than this is not worth a pause. */
  private static final long MIN_GROWTH_BYTES = 24 << 20;

  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private FullGcTrigger() {}

  static void start() {
    Thread thread = new Thread(FullGcTrigger::run, "parley-full-gc");
    thread.setDaemon(true);
    thread.start();
  }

  private static void run() {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals(OLD_GENERATION)) {
        watch(pool);
      }
    }
  }

  private static void watch(MemoryPoolMXBean old) {
    while (!Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(POLL_NANOS);
      long live = old.getCollectionUsage().getUsed();
      MemoryUsage now = old.getUsage();
      // An operator who sets -Xms wants no collection below that size.
      if (now.getUsed() > Math.max(now.getInit(), live + Math.max(live, MIN_GROWTH_BYTES))) {
        System.gc();
      }
    }
  }
}
