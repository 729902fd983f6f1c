package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Iterates over rows of a group, and holds no iterator of the database between two pages.
final class PagedRows<T> implements Iterator<T> {

  private static final int PAGE = 128;

  private final Database database;
  private final byte[] prefix;
  private final BiFunction<byte[], byte[], T> read;
  private final Deque<T> page = new ArrayDeque<>();

  /// Where the next page begins; null after the last one.
  private byte @Nullable [] next;

  PagedRows(Database database, byte[] prefix, byte[] first, BiFunction<byte[], byte[], T> read) {
    this.database = database;
    this.prefix = prefix;
    this.next = first;
    this.read = read;
  }

  @Override
  public boolean hasNext() {
    if (page.isEmpty() && next != null) {
      readPage();
    }
    return !page.isEmpty();
  }

  @Override
  public T next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return page.remove();
  }

  private void readPage() {
    try (RocksIterator rows = database.within(Column.MEMBERS)) {
      rows.seek(next);
      next = null;
      for (; rows.isValid() && Keys.startsWith(rows.key(), prefix); rows.next()) {
        if (page.size() == PAGE) {
          next = rows.key();
          return;
        }
        page.add(read.apply(rows.key(), rows.value()));
      }
    }
  }
}
