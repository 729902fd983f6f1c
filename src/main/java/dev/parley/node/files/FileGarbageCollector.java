package dev.parley.node.files;

import dev.parley.node.bus.LiveFile;
import dev.parley.protocol.records.FileRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes files that no live record references. A purged file is quarantined ("held") while the
/// purge can be undone, since all nodes apply a purge and no peer could restore the bytes.
public final class FileGarbageCollector {

  private static final Logger LOG = LoggerFactory.getLogger(FileGarbageCollector.class);

  private interface Change {
    void run() throws IOException;
  }

  private final FileDirectory directory;
  private final Shards shards;
  private final FsyncQueue syncer;
  private final Liveness liveness;
  private final LongAdder freed = new LongAdder();
  private final AtomicBoolean hasPostponed = new AtomicBoolean();

  FileGarbageCollector(
      FileDirectory directory, Shards shards, FsyncQueue syncer, Liveness liveness) {
    this.directory = directory;
    this.shards = shards;
    this.syncer = syncer;
    this.liveness = liveness;
  }

  /// How many files were deleted because they were not live.
  long freed() {
    return freed.sum();
  }

  /// Whether postponed deletions can now run, because the records are reliable again. Clears the
  /// flag.
  boolean takePostponed() {
    return liveness.isReliable() && hasPostponed.getAndSet(false);
  }

  /// Checks and counts all files. For one thread at a time.
  public void sweep() {
    for (int shard = 0; shard < FileDirectory.SHARDS; shard++) {
      sweep(shard, true, () -> false);
    }
  }

  /// Checks the files of one shard. A failure in one file stops no other.
  ///
  /// @param count whether to measure their usage again
  void sweep(int index, boolean count, BooleanSupplier stopping) {
    Shard shard = shards.get(index);
    Set<FileRef> refs;
    synchronized (shard) {
      try {
        refs = directory.list(index);
      } catch (IOException e) {
        LOG.error("cannot list {}: {}", directory.folder(index), e.toString());
        return;
      }
      if (count) {
        shard.beginCount(new HashSet<>(refs));
      }
    }
    Exception failure = null;
    for (FileRef ref : refs) {
      if (stopping.getAsBoolean()) {
        return;
      }
      try {
        if (count) {
          synchronized (shard) {
            shard.count(ref, shards.measure(ref));
          }
        }
        check(ref);
      } catch (IOException | RuntimeException e) {
        failure = e;
      }
    }
    if (count) {
      shard.endCount();
    }
    if (failure != null) {
      LOG.error("cannot check all files in {}: {}", directory.folder(index), failure.toString());
    }
  }

  /// Keeps, holds or deletes one file. If the records cannot be read, it throws and keeps it.
  public void check(FileRef ref) throws IOException {
    Path file = directory.file(ref);
    Path held = directory.held(ref);
    synchronized (shards.of(ref)) {
      Files.deleteIfExists(directory.unfinished(ref));
      boolean isHeld = Files.exists(held);
      if (!isHeld && !Files.exists(file)) {
        return;
      }
      LiveFile live = liveness.find(ref);
      if (live == null) {
        if (keepsDead(ref, isHeld)) {
          return;
        }
        // An undo may have restored the record and deleted its copy meanwhile.
        live = liveness.find(ref);
      }
      if (live != null && isHeld) {
        change(ref, () -> Files.move(held, file, StandardCopyOption.ATOMIC_MOVE));
      } else if (live == null && isReliable()) {
        delete(ref);
        freed.increment();
      }
      if (live != null && hasOtherSize(file, live) && isReliable()) {
        // Another record names the file now, and only its size is charged to the author.
        delete(ref);
      }
    }
  }

  private static boolean hasOtherSize(Path file, LiveFile live) throws IOException {
    try (StoredFile stored = StoredFile.open(file, false)) {
      return stored != null && stored.size() != live.size();
    } catch (StoredFile.Damaged _) {
      // The next access deletes the corrupt file and triggers a new download.
      return false;
    }
  }

  private boolean isReliable() {
    boolean isReliable = liveness.isReliable();
    if (!isReliable) {
      hasPostponed.set(true);
    }
    return isReliable;
  }

  private boolean keepsDead(FileRef ref, boolean isHeld) throws IOException {
    if (!isReliable()) {
      return true;
    }
    if (!liveness.mayReturn(ref)) {
      return false;
    }
    if (!isHeld) {
      syncer.forget(ref);
      Path file = directory.file(ref);
      change(ref, () -> Files.move(file, directory.held(ref), StandardCopyOption.ATOMIC_MOVE));
    }
    return true;
  }

  /// Deletes a file. The caller must hold its lock.
  void delete(FileRef ref) throws IOException {
    syncer.forget(ref);
    change(
        ref,
        () -> {
          Files.deleteIfExists(directory.file(ref));
          Files.deleteIfExists(directory.held(ref));
        });
  }

  private void change(FileRef ref, Change change) throws IOException {
    Usage before = shards.measure(ref);
    change.run();
    shards.of(ref).add(ref, shards.measure(ref).minus(before));
  }
}
