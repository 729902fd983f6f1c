package dev.parley.files;

import dev.parley.base.DiskSpace;
import dev.parley.store.db.DiskGuard;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Says whether files may take more of the disk. Blocks on the disk. */
@FunctionalInterface
public interface FreeSpace {

  boolean has(long bytes);

  /** Leaves as much free as large messages do, so that texts go on when files are refused. */
  static FreeSpace of(FileDirectory directory, long minFreeDiskBytes) {
    Path files = directory.path().toAbsolutePath();
    return bytes -> {
      Path disk = Files.isDirectory(files) ? files : files.getParent();
      OptionalLong free = DiskSpace.free(disk);
      long low = DiskGuard.lowFreeBytes(DiskSpace.total(disk), minFreeDiskBytes);
      return free.isEmpty() || free.getAsLong() - bytes >= low;
    };
  }
}
