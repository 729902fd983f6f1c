package dev.parley.node.store.read;

import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Query;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.FileRows;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.Visibility;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.FileRef;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Finds the live files. As for messages, each read computes whether the author could write.
public final class FileReads {
  /// The maximum number of files to look at for a page, live or not.
  public static final int MAX_SCANNED = 1_000;

  private final Database database;
  private final FileRows files;
  private final GroupRows groups;
  private final PurgeFilter purged;

  public FileReads(Database database, PurgeFilter purged) {
    this.database = database;
    this.files = new FileRows(database);
    this.groups = new GroupRows(database);
    this.purged = purged;
  }

  /// Looks up a file; returns null if it is not live, or the reader is not authorized.
  @Nullable LiveFile file(Query.FileOf asked) {
    FileRecord first = files.first(asked.ref());
    return first != null && isLive(first) && mayRead(asked.reader(), first) ? live(first) : null;
  }

  /// Whether a file's record is missing, rather than purged.
  boolean lacksRecord(FileRef ref) {
    return files.first(ref) == null && !purged.coversFile(ref);
  }

  public LiveFile.Page page(Query.LiveFiles asked) {
    List<LiveFile> page = new ArrayList<>();
    FileRef last = asked.after();
    try (RocksIterator rows = database.scanOnce(Column.FILES)) {
      rows.seek(last == null ? new byte[0] : FileRows.after(last));
      for (int scanned = 0; rows.isValid(); scanned++) {
        if (page.size() >= Math.max(1, asked.limit()) || scanned == MAX_SCANNED) {
          return new LiveFile.Page(page, last);
        }
        FileRecord first = FileRows.decode(rows.value());
        if (isLive(first)) {
          page.add(live(first));
        }
        last = first.ref();
        rows.seek(FileRows.after(last));
      }
    }
    return new LiveFile.Page(page, null);
  }

  private boolean isLive(FileRecord first) {
    return !first.isWithdrawal()
        && !purged.hides(first)
        && (first.kind() == ChatKind.DM || Visibility.isVisible(database, first));
  }

  private boolean mayRead(@Nullable Address reader, FileRecord first) {
    if (reader == null || reader.equals(first.author())) {
      return true;
    }
    return first.kind() == ChatKind.DM
        ? reader.equals(first.peer())
        : groups.member(first.chat(), reader).isMember();
  }

  private static LiveFile live(FileRecord first) {
    return new LiveFile(first.ref(), first.size(), first.signed().origin(), first.hlc());
  }
}
