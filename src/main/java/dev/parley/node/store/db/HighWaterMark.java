package dev.parley.node.store.db;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file with the sequence number of the newest acknowledged write. It shows whether the end of
/// the write-ahead log is missing, which RocksDB can't detect.
///
/// The file is never synced. Its content survives a crash of the process, but not of the machine;
/// after a restart of the machine only synced writes are expected. Confined to the writer's thread.
public final class HighWaterMark implements AutoCloseable {

  /// A state of the database.
  ///
  /// @param sequence the sequence number of the newest write
  /// @param records the number of records at that time; 0 if not counted
  public record Mark(long sequence, long records) {

    static final Mark NONE = new Mark(0, 0);
  }

  static final String FILE = "WRITTEN";

  private static final Logger LOG = LoggerFactory.getLogger(HighWaterMark.class);

  private static final long MAGIC = 0x7061726c65792d31L;
  private static final int CONTENT = 6 * Long.BYTES;
  private static final int LENGTH = CONTENT + Long.BYTES;
  private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

  private final FileChannel channel;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(LENGTH);
  private final long boot;
  private Mark written;
  private Mark synced;
  private boolean failing;

  private HighWaterMark(FileChannel channel, long boot, Mark start) {
    this.channel = channel;
    this.boot = boot;
    written = start;
    synced = start;
  }

  /// Creates the file, or replaces it, with `start`.
  static HighWaterMark open(Path directory, Mark start) {
    Path file = directory.resolve(FILE);
    try {
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      // The lock shows others in this process that the database is open.
      channel.tryLock();
      HighWaterMark mark = new HighWaterMark(channel, bootOfMachine(), start);
      mark.save();
      return mark;
    } catch (IOException e) {
      throw new StoreException("cannot write " + file + ": " + e, e);
    }
  }

  /// Whether this process has the database open for writing.
  static boolean isOpenHere(Path directory) throws IOException {
    if (!exists(directory)) {
      return false;
    }
    try (FileChannel channel =
        FileChannel.open(directory.resolve(FILE), StandardOpenOption.WRITE)) {
      channel.tryLock();
      return false;
    } catch (OverlappingFileLockException _) {
      return true;
    }
  }

  /// Whether a database was opened for writing here.
  static boolean exists(Path directory) {
    return Files.exists(directory.resolve(FILE));
  }

  /// Reads the last acknowledged write, which the database must contain at startup; [Mark#NONE] if
  /// unknown.
  public static Mark read(Path directory) {
    return read(directory, bootOfMachine());
  }

  public static Mark read(Path directory, long boot) {
    byte[] content;
    try {
      content = Files.readAllBytes(directory.resolve(FILE));
    } catch (IOException _) {
      return Mark.NONE;
    }
    ByteBuffer in = ByteBuffer.wrap(content);
    if (content.length != LENGTH || in.getLong() != MAGIC || in.getLong(CONTENT) != check(in)) {
      return Mark.NONE;
    }
    boolean sameBoot = in.getLong() == boot && boot != 0;
    Mark written = new Mark(in.getLong(), in.getLong());
    Mark synced = new Mark(in.getLong(), in.getLong());
    return sameBoot ? written : synced;
  }

  void written(Mark mark) {
    written = mark;
    save();
  }

  /// Records that everything up to `sequence` was synced.
  void synced(long sequence) {
    synced = new Mark(Math.min(sequence, written.sequence()), written.records());
    save();
  }

  private void save() {
    buffer.clear();
    buffer.putLong(MAGIC).putLong(boot);
    buffer.putLong(written.sequence()).putLong(written.records());
    buffer.putLong(synced.sequence()).putLong(synced.records());
    buffer.putLong(check(buffer)).flip();
    try {
      channel.write(buffer, 0);
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn(
            "cannot write the sequence number of the newest write to the file {}: {}",
            FILE,
            e.toString());
      }
      failing = true;
    }
  }

  private static long check(ByteBuffer content) {
    CRC32C check = new CRC32C();
    ByteBuffer checked = content.duplicate();
    checked.position(0).limit(CONTENT);
    check.update(checked);
    return check.getValue();
  }

  /// A number that changes with each boot of the machine; 0 if the system has none.
  static long bootOfMachine() {
    try {
      return Arrays.hashCode(Files.readAllBytes(BOOT)) | 1L << 32;
    } catch (IOException _) {
      return 0;
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      LOG.debug("cannot close {}", FILE, e);
    }
  }
}
