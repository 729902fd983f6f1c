package dev.parley.node.store.purge;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.protocol.Hash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An incremental, read-only scan of all rows that a set of purges may cover.
final class Sweep {

  private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);

  /// The rows per purge step, which take a few milliseconds to delete.
  static final int SLICE_ROWS = 256;

  private static final int SLICE_BYTES = 1 << 20;
  private static final byte[] ALL = {};

  record Row(Column column, byte[] key, byte[] value) {}

  private record Part(Column column, byte[] prefix) {}

  private final Database database;
  private final Purges purges;
  private final Deque<Part> parts = new ArrayDeque<>();

  /// The key at which the scan of the current part resumes; null at its start.
  private byte @Nullable [] next;

  Sweep(Database database, Purges purges) {
    this.database = database;
    this.purges = purges;
    purges.named().forEach(this::addMessage);
    purges.chats().forEach(chat -> parts.add(new Part(Column.MEMBERS, chat.view())));
    purges.chats().forEach(this::addMessagesOf);
    if (purges.coversStrangers()) {
      parts.add(new Part(Column.MEMBERS, ALL));
    }
    if (purges.coversByAuthor()) {
      parts.add(new Part(Column.IDENTITY, ALL));
      parts.add(new Part(Column.MESSAGES, ALL));
    }
    parts.add(new Part(Column.FILES, ALL));
    if (purges.coversByAuthor() || !purges.chats().isEmpty()) {
      parts.add(new Part(Column.READS, ALL));
      // Sweep the inboxes last, because only rows that no remaining record needs are deleted there.
      parts.add(new Part(Column.USER_INBOX, ALL));
    }
  }

  private void addMessage(Hash id) {
    byte[] seen = database.get(Column.SEEN_MSG, id.view());
    if (seen != null) {
      parts.add(new Part(Column.MESSAGES, MessageKeys.of(id, IndexEntry.of(seen))));
    }
  }

  private void addMessagesOf(Hash chat) {
    for (byte[] keyPrefix : MessageKeys.keyPrefixes(chat)) {
      parts.add(new Part(Column.MESSAGES, keyPrefix));
    }
  }

  Purges purges() {
    return purges;
  }

  boolean isDone() {
    return parts.isEmpty();
  }

  /// Returns the next slice of rows, all from one column family. A slice spans empty parts and
  /// consecutive groups, since a purge may name thousands of small groups.
  List<Row> slice() {
    List<Row> slice = new ArrayList<>();
    for (int count = 0; count < SLICE_ROWS && !parts.isEmpty(); count++) {
      Part part = parts.element();
      boolean fits =
          slice.isEmpty()
              || part.column() == Column.MEMBERS && slice.getFirst().column() == Column.MEMBERS;
      if (!fits || !read(part, slice)) {
        break;
      }
      parts.remove();
      next = null;
    }
    return slice;
  }

  /// Adds the next rows of a part; false if the slice is full before the part's end.
  private boolean read(Part part, List<Row> slice) {
    long bytes = slice.stream().mapToLong(row -> row.value().length).sum();
    try (RocksIterator rows = database.scanOnce(part.column())) {
      rows.seek(next == null ? part.prefix() : next);
      for (; rows.isValid() && Keys.startsWith(rows.key(), part.prefix()); rows.next()) {
        if (slice.size() == SLICE_ROWS || bytes >= SLICE_BYTES) {
          next = rows.key();
          return false;
        }
        Row row = new Row(part.column(), rows.key(), rows.value());
        slice.add(row);
        bytes += row.value().length;
      }
    } catch (StoreException damaged) {
      // Skip the corrupt table. It has raised a warning, and a repair repeats the sweep.
      LOG.warn("a purge skips a part of {}: {}", part.column().columnName(), damaged.getMessage());
    }
    return true;
  }
}
