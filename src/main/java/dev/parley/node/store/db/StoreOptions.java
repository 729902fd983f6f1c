package dev.parley.node.store.db;

import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.NetworkSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Options of a store.
///
/// @param directory of the database
/// @param durability when the log is synced
/// @param flushInterval after which a write is synced if nobody waits for it
/// @param queueLimit how many records may wait for the writer before it rejects more
/// @param readers how many queries run at once
/// @param cacheBytes the size of the block cache, which includes the write buffers
/// @param writeBufferBytes the size of the write buffers of all column families
/// @param minFreeDiskBytes the free disk space below which writes are rejected
/// @param retention how long messages are kept
/// @param files the limits of files, unless the node is private
/// @param maxReplayBytes the memory that the replay of one group may take
/// @param network the id of the roster that the store obeys; null if the node is not private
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
    Files files,
    long maxReplayBytes,
    @Nullable Hash network) {

  public static final Durability DEFAULT_DURABILITY = Durability.INTERVAL;
  public static final Duration DEFAULT_FLUSH_INTERVAL = Duration.ofMillis(100);
  public static final int DEFAULT_QUEUE_LIMIT = 16_384;
  public static final int DEFAULT_READERS = 4;
  public static final long DEFAULT_CACHE_BYTES =
      Math.clamp((Runtime.getRuntime().maxMemory() >> 20) / 4, 8L, 96L) << 20;
  public static final long DEFAULT_WRITE_BUFFER_BYTES = DEFAULT_CACHE_BYTES / 2;
  public static final long DEFAULT_MIN_FREE_DISK_BYTES = 256L << 20;

  /// @param retention how long files are kept; zero for as long as messages
  /// @param largest the largest file that a client may send, before encryption; 0 for no limit
  public record Files(Duration retention, long largest) {
    public static final Files DEFAULTS =
        new Files(Duration.ZERO, NetworkSettings.DEFAULTS.largestFile());
  }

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
        Limits.RETENTION,
        Files.DEFAULTS,
        Runtime.getRuntime().maxMemory() / 4,
        null);
  }

  /// How long files are kept, unless the node is private.
  public Duration fileRetention() {
    return files.retention().isZero() ? retention : files.retention();
  }

  /// Returns a copy of these options with another database directory.
  public StoreOptions in(Path value) {
    return with(copy -> copy.directory = value);
  }

  public StoreOptions withMinFreeDisk(long bytes) {
    return with(copy -> copy.minFreeDiskBytes = bytes);
  }

  public StoreOptions withRetention(Duration retention) {
    return with(copy -> copy.retention = retention);
  }

  public StoreOptions withFiles(Files files) {
    return with(copy -> copy.files = files);
  }

  public StoreOptions withNetwork(@Nullable Hash network) {
    return with(copy -> copy.network = network);
  }

  private StoreOptions with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.toOptions();
  }

  /// A mutable copy of the options, for the `with` methods.
  private final class Copy {
    Path directory = directory();
    Durability durability = durability();
    Duration flushInterval = flushInterval();
    int queueLimit = queueLimit();
    int readers = readers();
    long cacheBytes = cacheBytes();
    long writeBufferBytes = writeBufferBytes();
    long minFreeDiskBytes = minFreeDiskBytes();
    Duration retention = retention();
    Files files = files();
    long maxReplayBytes = maxReplayBytes();
    @Nullable Hash network = network();

    StoreOptions toOptions() {
      return new StoreOptions(
          directory,
          durability,
          flushInterval,
          queueLimit,
          readers,
          cacheBytes,
          writeBufferBytes,
          minFreeDiskBytes,
          retention,
          files,
          maxReplayBytes,
          network);
    }
  }
}
