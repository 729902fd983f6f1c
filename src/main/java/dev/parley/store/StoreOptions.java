package dev.parley.store;

import dev.parley.base.Records;
import dev.parley.protocol.Limits;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Options of a store.
 *
 * @param directory of the database
 * @param durability when the log is synced
 * @param flushInterval between two syncs with {@link Durability#INTERVAL}
 * @param queueLimit how many records may wait for the writer before it refuses more
 * @param readers how many queries run at once
 * @param cacheBytes the size of the block cache, which includes the write buffers
 * @param writeBufferBytes the size of the write buffers of all column families
 * @param minFreeDiskBytes the free disk space below which writes are refused
 * @param retention how long messages are kept
 * @param maxReplayOps the most ops of a group that a replay may hold in memory
 */
public record StoreOptions(
    Path directory,
    Durability durability,
    Duration flushInterval,
    int queueLimit,
    int readers,
    long cacheBytes,
    long writeBufferBytes,
    long minFreeDiskBytes,
    Duration retention,
    int maxReplayOps) {

  public static final Durability DEFAULT_DURABILITY = Durability.INTERVAL;
  public static final Duration DEFAULT_FLUSH_INTERVAL = Duration.ofMillis(100);
  public static final int DEFAULT_QUEUE_LIMIT = 16_384;
  public static final int DEFAULT_READERS = 4;
  public static final long DEFAULT_CACHE_BYTES = 96L << 20;
  public static final long DEFAULT_WRITE_BUFFER_BYTES = 48L << 20;
  public static final long DEFAULT_MIN_FREE_DISK_BYTES = 256L << 20;

  /** With as many ops for a replay as fit in the heap. */
  public StoreOptions(
      Path directory,
      Durability durability,
      Duration flushInterval,
      int queueLimit,
      int readers,
      long cacheBytes,
      long writeBufferBytes,
      long minFreeDiskBytes,
      Duration retention) {
    this(
        directory,
        durability,
        flushInterval,
        queueLimit,
        readers,
        cacheBytes,
        writeBufferBytes,
        minFreeDiskBytes,
        retention,
        GroupReplay.OPS_IN_HEAP);
  }

  /** The defaults for {@code directory}. */
  public static StoreOptions at(Path directory) {
    return new StoreOptions(
        directory,
        DEFAULT_DURABILITY,
        DEFAULT_FLUSH_INTERVAL,
        DEFAULT_QUEUE_LIMIT,
        DEFAULT_READERS,
        DEFAULT_CACHE_BYTES,
        DEFAULT_WRITE_BUFFER_BYTES,
        DEFAULT_MIN_FREE_DISK_BYTES,
        Limits.RETENTION);
  }

  /** The same for a database in another directory. */
  public StoreOptions in(Path value) {
    return Records.with(this, "directory", value);
  }

  public StoreOptions withDurability(Durability durability) {
    return Records.with(this, "durability", durability);
  }

  public StoreOptions withMaxReplayOps(int maxReplayOps) {
    return Records.with(this, "maxReplayOps", maxReplayOps);
  }
}
