package dev.parley.node.store;

import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.db.StoreHealth;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.RosterTracker;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.read.FileReads;
import dev.parley.node.store.read.StoreReads;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.RecentMessagesCache;
import dev.parley.node.store.rows.SyncIndex;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRef;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Statistics of a database, for commands.
///
/// @param stats its statistics
/// @param roots the Merkle root of each domain whose records can be read
/// @param tableBytes the size on disk of each column family
public record StoreInspection(
    StoreStats stats, Map<Domain, Bytes> roots, Map<String, Long> tableBytes) {

  private static final Logger LOG = LoggerFactory.getLogger(StoreInspection.class);

  private static final String TABLES = "rocksdb.live-sst-files-size";

  /// Inspects a snapshot of the database, also while the node is running.
  public static StoreInspection of(StoreOptions options) {
    try (Database database = Database.openReadOnly(options, Column.LAYOUT)) {
      SyncIndex.ReadOnly index = SyncIndex.read(database);
      StoreStats stats =
          new StoreReads(
                  database,
                  index.counts(),
                  new RecentMessagesCache(),
                  new AtomicInteger(),
                  new StoreHealth(),
                  new RosterTracker(database, 0),
                  System::currentTimeMillis,
                  System::currentTimeMillis,
                  new PurgeFilter(database))
              .stats();
      return new StoreInspection(stats, roots(index), tableBytes(database));
    }
  }

  /// Lists the live files in a snapshot of the database, in the order of their refs.
  public static void liveFiles(StoreOptions options, Consumer<LiveFile> each) {
    try (Database database = Database.openReadOnly(options, Column.LAYOUT)) {
      FileReads files = new FileReads(database, new PurgeFilter(database));
      FileRef after = null;
      do {
        LiveFile.Page page = files.page(new Query.LiveFiles(after, FileReads.MAX_SCANNED));
        page.files().forEach(each);
        after = page.next();
      } while (after != null);
    }
  }

  private static Map<Domain, Bytes> roots(SyncIndex.ReadOnly index) {
    Map<Domain, Bytes> roots = new EnumMap<>(Domain.class);
    for (Domain domain : Domain.values()) {
      try {
        roots.put(domain, index.root(domain).hash());
      } catch (StoreException e) {
        // The database has noted the damage, and the other domains may be intact.
        LOG.debug("cannot compute the root of {}: {}", domain.kind(), e.getMessage());
      }
    }
    return roots;
  }

  private static Map<String, Long> tableBytes(Database database) {
    Map<String, Long> bytes = new LinkedHashMap<>();
    for (Column column : Column.values()) {
      bytes.put(column.name().toLowerCase(Locale.ROOT), database.property(column, TABLES));
    }
    return bytes;
  }
}
