package dev.parley.base;

import java.io.File;
import java.nio.file.Path;
import java.util.OptionalLong;

/// Reads free disk space. `Files.getFileStore` is not used, because it fails where the mount point
/// is not listed, as in a chroot.
public final class DiskSpace {

  private DiskSpace() {}

  /// The bytes that this process may still write; empty if the file system doesn't report them.
  public static OptionalLong free(Path directory) {
    File disk = directory.toFile();
    // Treats a total of 0 as unknown, since both File methods return 0 on an error.
    return disk.getTotalSpace() == 0
        ? OptionalLong.empty()
        : OptionalLong.of(disk.getUsableSpace());
  }

  /// The size of the file system; 0 if the size is unknown.
  public static long total(Path directory) {
    return directory.toFile().getTotalSpace();
  }

  /// Whether fewer than `bytes` are known to be free.
  public static boolean isBelow(Path directory, long bytes) {
    return free(directory).orElse(bytes) < bytes;
  }
}
