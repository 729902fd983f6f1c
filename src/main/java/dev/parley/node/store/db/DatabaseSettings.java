package dev.parley.node.store.db;

import dev.parley.node.store.db.DatabaseLayout.Family;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractImmutableNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.WriteBufferManager;

/// The RocksDB options of a database. Closing it frees their native memory.
final class DatabaseSettings implements AutoCloseable {

  /// The limit for one column family. A memtable allocates its bloom filter at once, in proportion
  /// to this size, and the filters count towards the write buffer.
  private static final long LARGEST_MEMTABLE = 16 << 20;

  /// The SST block size: half of a compressed page of messages. Larger blocks would fill the cache
  /// with unused rows.
  private static final int BLOCK_BYTES = 8 << 10;

  private static final int BLOOM_BITS = 10;

  /// The memtable's bloom filter ratio, which gives 10 bits to each 64-byte row.
  private static final double MEMTABLE_BLOOM_RATIO = 0.02;

  /// The block cache's high-priority share, in which data blocks cannot evict indexes and filters.
  private static final double INDEX_CACHE_RATIO = 0.5;

  /// Lets RocksDB choose the number of the cache's shards.
  private static final int DEFAULT_SHARDS = -1;

  /// The size limit of the manifest, which is replayed at startup and by default grows to a
  /// gigabyte.
  private static final long MANIFEST_BYTES = 1 << 20;

  /// Limits the time and the temporary disk space of one compaction.
  private static final long COMPACTION_BYTES = 256 << 20;

  /// A number of level-0 tables that is never reached, so writes never wait for compaction.
  private static final int NEVER = 1 << 30;

  private final List<AbstractImmutableNativeReference> resources = new ArrayList<>();
  private final StoreOptions options;
  private final LRUCache cache;

  DatabaseSettings(StoreOptions options) {
    this.options = options;
    cache = own(new LRUCache(options.cacheBytes(), DEFAULT_SHARDS, false, INDEX_CACHE_RATIO));
  }

  LRUCache cache() {
    return cache;
  }

  /// Closes a resource together with the database.
  <T extends AbstractImmutableNativeReference> T own(T resource) {
    resources.add(resource);
    return resource;
  }

  DBOptions database() {
    return own(
        new DBOptions()
            .setCreateIfMissing(true)
            .setCreateMissingColumnFamilies(true)
            // Tables of all column families are flushed together, so they are consistent even if
            // the log is lost.
            .setAtomicFlush(true)
            .setWriteBufferManager(own(new WriteBufferManager(options.writeBufferBytes(), cache)))
            .setMaxTotalWalSize(64 << 20)
            .setMaxOpenFiles(OpenFiles.ofDatabase(OpenFiles.limit()))
            // One flush and one compaction; a second compaction runs only if writes would stall.
            .setMaxBackgroundJobs(3)
            // The default starts 15 threads for each column family, also if it has no files.
            .setMaxFileOpeningThreads(1)
            .setSkipStatsUpdateOnDbOpen(true)
            .setMaxManifestFileSize(MANIFEST_BYTES)
            .setBytesPerSync(1 << 20)
            .setKeepLogFileNum(4)
            .setMaxLogFileSize(4 << 20)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setStatsDumpPeriodSec(0));
  }

  /// The column families.
  ///
  /// @param uncompacted column families with corrupt tables: compacting one would stop all writes
  List<ColumnFamilyDescriptor> columns(DatabaseLayout layout, Set<String> uncompacted) {
    List<ColumnFamilyDescriptor> columns = new ArrayList<>();
    columns.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, column(null)));
    for (Family family : layout.families()) {
      ColumnFamilyOptions column = column(family);
      if (uncompacted.contains(family.columnName())) {
        column
            .setDisableAutoCompactions(true)
            .setLevel0SlowdownWritesTrigger(NEVER)
            .setLevel0StopWritesTrigger(NEVER)
            .setSoftPendingCompactionBytesLimit(0)
            .setHardPendingCompactionBytesLimit(0);
      }
      columns.add(new ColumnFamilyDescriptor(family.nameBytes(), column));
    }
    return columns;
  }

  /// @param family null for RocksDB's default column family, or one that is no longer used
  ColumnFamilyOptions column(@Nullable Family family) {
    int prefixLength = family == null ? 0 : family.prefixLength();
    BlockBasedTableConfig table =
        new BlockBasedTableConfig()
            .setBlockCache(cache)
            .setBlockSize(BLOCK_BYTES)
            .setFormatVersion(6)
            // Partition indexes and filters, so that a cache miss reads only 4 KiB of them.
            .setIndexType(IndexType.kTwoLevelIndexSearch)
            .setPartitionFilters(true)
            .setPinTopLevelIndexAndFilter(true)
            .setCacheIndexAndFilterBlocks(true)
            .setCacheIndexAndFilterBlocksWithHighPriority(true)
            .setPinL0FilterAndIndexBlocksInCache(true)
            .setFilterPolicy(own(new BloomFilter(BLOOM_BITS)))
            .setWholeKeyFiltering(true);
    ColumnFamilyOptions column =
        withInsertHints(family == null ? 0 : family.insertHintLength())
            .setTableFormatConfig(table)
            .setWriteBufferSize(Math.min(LARGEST_MEMTABLE, options.writeBufferBytes() / 2))
            .setLevelCompactionDynamicLevelBytes(true)
            .setTargetFileSizeBase(32 << 20)
            .setMaxCompactionBytes(COMPACTION_BYTES)
            .setCompressionType(CompressionType.LZ4_COMPRESSION)
            .setBottommostCompressionType(CompressionType.ZSTD_COMPRESSION);
    if (prefixLength > 0) {
      column
          .useFixedLengthPrefixExtractor(prefixLength)
          .setMemtablePrefixBloomSizeRatio(MEMTABLE_BLOOM_RATIO)
          // Filter by whole keys, since a full memtable contains nearly all two-byte prefixes.
          .setMemtableWholeKeyFiltering(true);
    }
    return own(column);
  }

  private static ColumnFamilyOptions withInsertHints(int prefixLength) {
    if (prefixLength == 0) {
      return new ColumnFamilyOptions();
    }
    // The Java binding has no setter for this option.
    Properties option = new Properties();
    option.put(
        "memtable_insert_with_hint_prefix_extractor", "rocksdb.CappedPrefix." + prefixLength);
    return ColumnFamilyOptions.getColumnFamilyOptionsFromProps(option);
  }

  @Override
  public void close() {
    for (int i = resources.size() - 1; i >= 0; i--) {
      resources.get(i).close();
    }
  }
}
