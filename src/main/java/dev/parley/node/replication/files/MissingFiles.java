package dev.parley.node.replication.files;

import dev.parley.base.LateInit;
import dev.parley.libp2p.Loop;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.files.FileState;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Pieces;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Tracks incomplete files and schedules their retries. The backoff is half the time since a file's
/// last progress, so a running upload is followed closely and an unavailable file is polled ever
/// more rarely.
final class MissingFiles {

  static final long MIN_BACKOFF_MILLIS = 250;
  static final long MAX_BACKOFF_MILLIS = 3_600_000;

  /// An incomplete file whose retry is due.
  ///
  /// @param isActive whether it is new, or has made progress since it was last due
  record Due(FileRef ref, boolean isActive) {}

  private static final class Entry {
    @LateInit private LiveFile file;
    private long missingBytes;
    private long updatedAt;
    private long progressAt;
    private long dueAt;
    private boolean isActive;

    private FileRef ref() {
      return file.ref();
    }
  }

  private final Loop loop;
  private final int capacity;
  private final TreeMap<FileRef, Entry> entries = new TreeMap<>();
  private final TreeSet<Entry> schedule =
      new TreeSet<>(
          Comparator.comparingLong((Entry entry) -> entry.dueAt).thenComparing(Entry::ref));
  private long bytes;

  MissingFiles(Loop loop, int capacity) {
    this.loop = loop;
    this.capacity = capacity;
  }

  /// Returns the total size of a file's missing pieces.
  static long missingBytes(LiveFile file, FileState state) {
    BitSet missing = state.missing();
    long bytes = (long) missing.cardinality() * Pieces.PIECE_BYTES;
    int last = state.pieces() - 1;
    return missing.get(last)
        ? bytes - Pieces.PIECE_BYTES + Pieces.length(file.size(), last)
        : bytes;
  }

  int count() {
    return entries.size();
  }

  long bytes() {
    return bytes;
  }

  boolean hasRoomFor(FileRef ref) {
    return entries.size() < capacity || entries.containsKey(ref);
  }

  /// Adds or updates an incomplete file. A new one is due at once.
  void put(LiveFile file, long missingBytes) {
    Entry entry = entries.get(file.ref());
    if (entry == null) {
      entry = new Entry();
      entry.file = file;
      entry.dueAt = loop.now();
      entries.put(file.ref(), entry);
      schedule.add(entry);
    }
    if (missingBytes != entry.missingBytes) {
      progress(file.ref());
    }
    bytes += missingBytes - entry.missingBytes;
    entry.file = file;
    entry.missingBytes = missingBytes;
    entry.updatedAt = loop.now();
  }

  /// Notes that a piece has arrived, or that a reader waits: the file is due soon.
  void progress(FileRef ref) {
    Entry entry = entries.get(ref);
    if (entry != null) {
      entry.isActive = true;
      entry.progressAt = loop.now();
      reschedule(entry, Math.min(entry.dueAt, loop.now() + MIN_BACKOFF_MILLIS));
    }
  }

  void remove(FileRef ref) {
    Entry entry = entries.remove(ref);
    if (entry != null) {
      schedule.remove(entry);
      bytes -= entry.missingBytes;
    }
  }

  /// Removes the file that is due last, and returns its missing bytes.
  long evict() {
    Entry last = schedule.last();
    remove(last.ref());
    return last.missingBytes;
  }

  void removeOlderThan(long time) {
    entries.values().stream()
        .filter(entry -> entry.updatedAt < time)
        .map(Entry::ref)
        .toList()
        .forEach(this::remove);
  }

  /// When the next file is due; the maximum if there is none.
  long nextDueAt() {
    return schedule.isEmpty() ? Long.MAX_VALUE : schedule.first().dueAt;
  }

  /// Takes the next due file and schedules it again.
  @Nullable Due nextDue() {
    if (schedule.isEmpty() || schedule.first().dueAt > loop.now()) {
      return null;
    }
    Entry entry = schedule.first();
    long pause = Math.max(MIN_BACKOFF_MILLIS, (loop.now() - entry.progressAt) / 2);
    reschedule(entry, loop.now() + Math.min(pause, MAX_BACKOFF_MILLIS));
    Due due = new Due(entry.ref(), entry.isActive);
    entry.isActive = false;
    return due;
  }

  private void reschedule(Entry entry, long dueAt) {
    schedule.remove(entry);
    entry.dueAt = dueAt;
    schedule.add(entry);
  }

  LiveFile.Page page(@Nullable FileRef after, int limit) {
    List<LiveFile> files =
        (after == null ? entries : entries.tailMap(after, false))
            .values().stream().limit(limit).map(entry -> entry.file).toList();
    return new LiveFile.Page(files, files.size() < limit ? null : files.get(limit - 1).ref());
  }
}
