package dev.parley.compat.demos.server;

/**
 * Shared memory budget for the buffers of all sockets. Each socket always has a small free part.
 * Beyond it, a socket may use less the fuller the budget is, so a few sockets cannot use up
 * everything.
 */
final class SocketMemoryBudget {

  private final long total;
  private final int free;
  private long used;

  /**
   * @param total beyond what is free
   * @param free of each socket
   */
  SocketMemoryBudget(long total, int free) {
    this.total = total;
    this.free = free;
  }

  /** Whether a socket may grow from {@code before} to {@code bytes}. */
  boolean allows(long bytes, long before) {
    return bytes <= free || beyond(bytes) <= total - (used - beyond(before));
  }

  /** Must be called with every change of a socket's buffers. */
  void changed(long before, long after) {
    used += beyond(after) - beyond(before);
  }

  long used() {
    return used;
  }

  /** The part above the free one. */
  long beyond(long bytes) {
    return Math.max(0, bytes - free);
  }
}
