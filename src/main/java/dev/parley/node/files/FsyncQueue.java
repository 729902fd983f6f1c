package dev.parley.node.files;

import static java.util.Objects.requireNonNull;

import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Pieces;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks written pieces, fsyncs them, and then marks them as durable. A file is not locked during
/// its fsync. Callers that record a write must hold the file's lock.
final class FsyncQueue {

  private static final Logger LOG = LoggerFactory.getLogger(FsyncQueue.class);

  /// Backpressure: with more pending files, each writer fsyncs its own file.
  private static final int MAX_FILES = 1_024;

  /// The pieces of one file that await an fsync.
  private static final class Unsynced {
    private final BitSet pieces = new BitSet();
    private boolean isNew;

    /// Counts the pieces that were dropped, since they may be written again during a sync.
    private int drops;
  }

  private final FileDirectory directory;
  private final Shards shards;
  private final Map<FileRef, Unsynced> files = new ConcurrentHashMap<>();

  FsyncQueue(FileDirectory directory, Shards shards) {
    this.directory = directory;
    this.shards = shards;
  }

  void created(FileRef ref) {
    files.computeIfAbsent(ref, _ -> new Unsynced()).isNew = true;
  }

  void written(FileRef ref, int index) {
    files.computeIfAbsent(ref, _ -> new Unsynced()).pieces.set(index);
  }

  /// Whether this run has written or checked a piece that is not synced.
  boolean knows(FileRef ref, int index) {
    Unsynced unsynced = files.get(ref);
    return unsynced != null && unsynced.pieces.get(index);
  }

  void dropped(FileRef ref, int index) {
    Unsynced unsynced = files.get(ref);
    if (unsynced != null) {
      unsynced.pieces.clear(index);
      unsynced.drops++;
    }
  }

  void forget(FileRef ref) {
    files.remove(ref);
  }

  boolean hasWork() {
    return !files.isEmpty();
  }

  boolean isBehind() {
    return files.size() > MAX_FILES;
  }

  /// Fsyncs all pending files. A failure in one does not abort the others.
  void syncAll() {
    for (FileRef ref : List.copyOf(files.keySet())) {
      try {
        sync(ref);
      } catch (IOException e) {
        LOG.error("cannot sync {}: {}", directory.file(ref), e.toString());
      }
    }
  }

  void sync(FileRef ref) throws IOException {
    Unsynced unsynced;
    BitSet pieces;
    boolean isNew;
    int drops;
    StoredFile opened;
    synchronized (shards.of(ref)) {
      unsynced = files.get(ref);
      if (unsynced == null) {
        return;
      }
      pieces = (BitSet) unsynced.pieces.clone();
      isNew = unsynced.isNew;
      drops = unsynced.drops;
      opened = open(ref);
    }
    try (StoredFile stored = opened) {
      if (stored == null) {
        return;
      }
      force(ref, stored, unsynced);
      if (isNew) {
        syncNames(ref);
      }
      synchronized (shards.of(ref)) {
        if (files.get(ref) == unsynced && unsynced.drops == drops) {
          markSynced(ref, stored, unsynced, pieces);
        }
      }
    }
  }

  /// Opens a pending file, or dequeues it if that fails. Its next access then verifies the pieces.
  private @Nullable StoredFile open(FileRef ref) throws IOException {
    StoredFile stored = null;
    try {
      stored = StoredFile.open(directory.file(ref), true);
      return stored;
    } finally {
      if (stored == null) {
        files.remove(ref);
      }
    }
  }

  /// Fsyncs a file. After a failed fsync its pieces may be lost, even if a retry succeeds.
  private void force(FileRef ref, StoredFile stored, Unsynced unsynced) throws IOException {
    try {
      stored.force();
    } catch (IOException e) {
      synchronized (shards.of(ref)) {
        if (files.remove(ref, unsynced)) {
          for (int index : unsynced.pieces.stream().toArray()) {
            stored.setMark(index, StoredFile.ABSENT);
            shards.of(ref).add(ref, new Usage(0, -Pieces.length(stored.size(), index), 0));
          }
        }
      }
      throw e;
    }
  }

  private void markSynced(FileRef ref, StoredFile stored, Unsynced unsynced, BitSet pieces)
      throws IOException {
    unsynced.isNew = false;
    unsynced.pieces.andNot(pieces);
    if (unsynced.pieces.isEmpty()) {
      files.remove(ref);
    }
    for (int index : pieces.stream().toArray()) {
      stored.setMark(index, StoredFile.SYNCED);
    }
  }

  /// Fsyncs a new file's parent directories, which may be new too.
  private void syncNames(FileRef ref) {
    Path folder = requireNonNull(directory.file(ref).toAbsolutePath().getParent());
    for (Path path :
        List.of(folder, folder.getParent(), requireNonNull(folder.getParent()).getParent())) {
      try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
        channel.force(true);
      } catch (IOException _) {
        // Windows and some network file systems cannot sync a directory.
      }
    }
  }
}
