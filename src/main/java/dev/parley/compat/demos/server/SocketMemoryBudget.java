package dev.parley.compat.demos.server;

/// The shared memory budget for all socket buffers. Each socket has a small guaranteed allowance.
/// Beyond that, its limit shrinks as the budget fills, so that a few sockets cannot exhaust it.
final class SocketMemoryBudget {

  private final long total;
  private final int free;
  private long used;

  /// @param total the shared bytes, beyond the sockets' allowances
  /// @param free each socket's guaranteed allowance
  SocketMemoryBudget(long total, int free) {
    this.total = total;
    this.free = free;
  }

  /// Whether a socket may grow from `before` to `bytes`.
  boolean allows(long bytes, long before) {
    return bytes <= free || beyond(bytes) <= total - (used - beyond(before));
  }

  /// Accounts for a change in a socket's buffer size. Must be called for every change.
  void changed(long before, long after) {
    used += beyond(after) - beyond(before);
  }

  long used() {
    return used;
  }

  /// Returns the bytes that exceed a socket's guaranteed allowance.
  long beyond(long bytes) {
    return Math.max(0, bytes - free);
  }
}
