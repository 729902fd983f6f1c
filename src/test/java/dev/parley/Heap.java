package dev.parley;

import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.function.Supplier;

/** How much memory something keeps. */
public final class Heap {

  private static final int COLLECTIONS = 4;

  private Heap() {}

  /** Bytes that are still in use after a task; what it returns is kept alive meanwhile. */
  public static long keptBy(Supplier<?> task) {
    long before = used();
    Object kept = task.get();
    long after = used();
    Reference.reachabilityFence(kept);
    return after - before;
  }

  /** Bytes that this thread allocated for a task, kept or not. */
  public static long allocatedBy(Runnable task) {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    task.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  /** The least after some collections: other threads of the JVM allocate meanwhile. */
  public static long used() {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < COLLECTIONS; i++) {
      System.gc();
      least = Math.min(least, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }
    return least;
  }
}
