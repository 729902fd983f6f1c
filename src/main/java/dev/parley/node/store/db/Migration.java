package dev.parley.node.store.db;

import org.rocksdb.RocksDBException;

/// Converts a database from one format to the next. It works on a copy, which is thrown away if the
/// process dies, so it need not be atomic or repeatable.
///
/// A migration must still work when later formats have changed the code around it. So it names
/// column families by strings, and reads and writes rows with its own code.
///
/// @param from the format that it reads; it writes `from + 1`
/// @param purpose what it does, for the log: "index the messages by thread"
public record Migration(int from, String purpose, Step step) {

  public interface Step {
    void apply(MigratingDatabase database) throws RocksDBException;
  }
}
