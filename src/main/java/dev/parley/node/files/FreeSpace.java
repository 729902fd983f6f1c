package dev.parley.node.files;

import static java.util.Objects.requireNonNull;

import dev.parley.base.DiskSpace;
import dev.parley.node.store.db.DiskGuard;
import dev.parley.protocol.records.Pieces;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;

/// Decides whether files may take more of the disk. Blocks on disk I/O.
@FunctionalInterface
public interface FreeSpace {

  boolean has(long bytes);

  /// Whether lack of space explains a failed write. Java's exception has no error code for that.
  default boolean isExhausted() {
    return !has(Pieces.PIECE_BYTES);
  }

  /// How many files the disk may hold.
  default long maxFiles() {
    return Long.MAX_VALUE;
  }

  /// Estimates a limit on the number of files, since Java cannot count free inodes: half of ext4's
  /// default inode count for this disk size, which leaves inodes for the database.
  ///
  /// @param diskBytes 0 if unknown
  static long maxFilesOn(long diskBytes) {
    return diskBytes == 0 ? Long.MAX_VALUE : diskBytes / Pieces.MIN_CHARGED_BYTES / 2;
  }

  /// Uses the same free-space threshold as large messages, so that text messages still work when
  /// files are rejected.
  static FreeSpace of(FileDirectory directory, long minFreeDiskBytes) {
    Path files = directory.path().toAbsolutePath();
    return new FreeSpace() {
      @Override
      public boolean has(long bytes) {
        Path disk = disk();
        OptionalLong free = DiskSpace.free(disk);
        long low = DiskGuard.lowFreeBytes(DiskSpace.total(disk), minFreeDiskBytes);
        return free.isEmpty() || free.getAsLong() - bytes >= low;
      }

      // Also tries a write, because the free space reflects neither quotas nor inodes.
      @Override
      public boolean isExhausted() {
        Path disk = disk();
        return !has(Pieces.PIECE_BYTES) || (Files.isWritable(disk) && !canWritePiece(disk));
      }

      @Override
      public long maxFiles() {
        return maxFilesOn(DiskSpace.total(disk()));
      }

      private Path disk() {
        return requireNonNull(Files.isDirectory(files) ? files : files.getParent());
      }
    };
  }

  private static boolean canWritePiece(Path directory) {
    try (OutputStream probe =
        Files.newOutputStream(
            Files.createTempFile(directory, "probe", null), StandardOpenOption.DELETE_ON_CLOSE)) {
      probe.write(new byte[Pieces.PIECE_BYTES]);
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
