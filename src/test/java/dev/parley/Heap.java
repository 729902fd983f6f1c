package dev.parley;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.ref.Reference;
import java.util.function.Supplier;

/// How much memory something keeps.
public final class Heap {

  private Heap() {}

  /// Bytes that are still in use after a task; what it returns is kept alive meanwhile.
  public static long keptBy(Supplier<?> task) {
    long before = used();
    Object kept = task.get();
    long after = used();
    Reference.reachabilityFence(kept);
    return after - before;
  }

  /// Bytes that this thread allocated for a task, kept or not.
  public static long allocatedBy(Runnable task) {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    task.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  /// The bytes in use after a full collection. Only a test with [OwnJvm] can rely on it.
  public static long used() {
    // The second collection frees what cleaners have released after the first.
    System.gc();
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }
}
