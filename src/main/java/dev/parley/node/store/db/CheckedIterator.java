package dev.parley.node.store.db;

import java.util.function.Function;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// An iterator that throws at corrupt data. RocksDB's own iterator just ends there.
final class CheckedIterator extends RocksIterator {

  private final RocksIterator rows;
  private final Function<RocksDBException, StoreException> failure;

  CheckedIterator(
      RocksDB rocks, RocksIterator rows, Function<RocksDBException, StoreException> failure) {
    super(rocks, rows.getNativeHandle());
    this.rows = rows;
    this.failure = failure;
  }

  @Override
  public boolean isValid() {
    if (super.isValid()) {
      return true;
    }
    try {
      status();
      return false;
    } catch (RocksDBException e) {
      throw failure.apply(e);
    }
  }

  @Override
  protected void disposeInternal() {
    rows.close();
  }
}
