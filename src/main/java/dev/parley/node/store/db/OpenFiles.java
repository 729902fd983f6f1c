package dev.parley.node.store.db;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/// The number of open files of this process, including sockets, and its limit.
public final class OpenFiles {

  private static final int MOST_OF_DATABASE = 512;

  private OpenFiles() {}

  /// The limit (`ulimit -n`); [Long#MAX_VALUE] if there is none.
  public static long limit() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? unix.getMaxFileDescriptorCount()
        : Long.MAX_VALUE;
  }

  /// The number of open files; 0 if unknown.
  public static long open() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? unix.getOpenFileDescriptorCount()
        : 0;
  }

  /// The number of tables that a database may keep open, for a limit of the process.
  public static int ofDatabase(long limit) {
    return Math.clamp(limit / 4, 32, MOST_OF_DATABASE);
  }
}
