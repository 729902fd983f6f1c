package dev.parley.node.store.db;

import dev.parley.node.store.db.DatabaseLayout.Family;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds corrupt tables from failed reads, and turns off compaction for their column families: a
/// compaction that fails at the damage would stop all writes. Thread-safe.
final class TableDamage {

  private static final Logger LOG = LoggerFactory.getLogger(TableDamage.class);

  private static final Pattern TABLE = Pattern.compile("(\\d+\\.sst)");
  private static final int NEVER = 1 << 30;

  private final Database database;

  TableDamage(Database database) {
    this.database = database;
  }

  /// Checks whether a failure is caused by a corrupt table.
  void check(RocksDBException failure) {
    if (database.isReadOnly()) {
      return;
    }
    Matcher name = TABLE.matcher(String.valueOf(failure.getMessage()));
    if (TableFile.isDamage(failure) && name.find()) {
      found(name.group(1), String.valueOf(failure.getMessage()));
    }
  }

  private void found(String table, String problem) {
    String column = database.tables().get(table);
    if (column == null || !database.damage().addTable(column, table)) {
      return;
    }
    Family family = database.layout().family(column);
    String advice =
        family != null && family.isRebuiltAtStart()
            ? "it holds no records, and is rebuilt when the node starts"
            : "stop the node and run " + Repair.command(database.directory());
    LOG.error("the table {} of {} is damaged; {}: {}", table, column, advice, problem);
    if (family != null) {
      disableCompaction(family);
    }
  }

  private void disableCompaction(Family family) {
    try {
      database
          .rocks()
          .setOptions(
              database.handle(family),
              MutableColumnFamilyOptions.builder()
                  .setDisableAutoCompactions(true)
                  .setLevel0SlowdownWritesTrigger(NEVER)
                  .setLevel0StopWritesTrigger(NEVER)
                  .setSoftPendingCompactionBytesLimit(0)
                  .setHardPendingCompactionBytesLimit(0)
                  .build());
    } catch (RocksDBException e) {
      LOG.warn("cannot turn off compaction of {}: {}", family.columnName(), e.getMessage());
    }
  }
}
