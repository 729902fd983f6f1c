package dev.parley.node.replication.files;

import static java.util.Objects.requireNonNull;

import dev.parley.base.async.AsyncLoop;
import dev.parley.libp2p.Loop;
import dev.parley.node.bus.LiveFile;
import dev.parley.protocol.records.FileRef;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds what the node is missing, by comparing its live files with its disk. Incomplete files for
/// which [MissingFiles] has no room are only counted, and paged from the store when they are
/// needed.
final class FileInventory {

  private static final Logger LOG = LoggerFactory.getLogger(FileInventory.class);

  /// The maximum number of queued file changes; on overflow, a full scan finds them.
  private static final int MAX_CHANGES = 4_096;

  private static final long MIN_SCAN_PAUSE_MILLIS = 1_000;

  /// The cooldown between scans, as a multiple of a scan's duration.
  private static final int SCAN_PAUSE_FACTOR = 20;

  private static final class Count {
    private long files;
    private long bytes;

    private void add(long missingBytes) {
      files++;
      bytes += missingBytes;
    }
  }

  private final Loop loop;
  private final LocalFiles files;
  private final MissingFiles tracked;
  private final Runnable wake;
  private final Runnable askForUntracked;
  private final Set<FileRef> changes = new LinkedHashSet<>();
  private Count untracked = new Count();
  private boolean checking;
  private boolean scanning;
  private boolean scanDue = true;
  private long nextScanAt;
  private long lastScanAt;

  /// Whether the next scan ends by asking the peers for the untracked files.
  private boolean askAfterScan;

  private long askedAt;
  private boolean closed;

  /// @param wake called when a scan or a file may have become due earlier
  /// @param askForUntracked queries all peers for every file that [#page] returns
  FileInventory(
      Loop loop, LocalFiles files, MissingFiles tracked, Runnable wake, Runnable askForUntracked) {
    this.loop = loop;
    this.files = files;
    this.tracked = tracked;
    this.wake = wake;
    this.askForUntracked = askForUntracked;
    nextScanAt = loop.now();
    lastScanAt = loop.now();
    askedAt = loop.now();
  }

  long missingFiles() {
    return tracked.count() + untracked.files;
  }

  long missingBytes() {
    return tracked.bytes() + untracked.bytes;
  }

  /// Rechecks files whose records have changed. An empty list triggers a full scan.
  void changed(List<FileRef> refs) {
    wake.run();
    if (refs.isEmpty() || changes.size() + refs.size() > MAX_CHANGES) {
      scanDue = true;
    } else {
      changes.addAll(refs);
      checkNextChange();
    }
  }

  private void checkNextChange() {
    if (checking || closed || changes.isEmpty()) {
      return;
    }
    FileRef ref = changes.iterator().next();
    changes.remove(ref);
    checking = true;
    check(ref)
        .onComplete(checked -> {
          checking = false;
          scanDue |= checked.failed();
          wake.run();
          loop.execute(this::checkNextChange);
        });
  }

  /// Rechecks one file, and returns it if it is live and incomplete.
  Future<@Nullable LiveFile> check(FileRef ref) {
    return files
        .find(ref)
        .compose(file ->
            file == null
                ? Future.succeededFuture(track(ref, null, 0))
                : missingBytes(file).map(bytes -> track(ref, file, bytes)));
  }

  private @Nullable LiveFile track(FileRef ref, @Nullable LiveFile file, long missingBytes) {
    if (missingBytes == 0) {
      tracked.remove(ref);
      return null;
    }
    if (!tracked.hasRoomFor(ref)) {
      untracked.add(tracked.evict());
      scanDue = true;
      askAfterScan = true;
    }
    tracked.put(requireNonNull(file), missingBytes);
    wake.run();
    return file;
  }

  private Future<Long> missingBytes(LiveFile file) {
    return files.state(file).map(state -> MissingFiles.missingBytes(file, state));
  }

  /// Notes that a piece was stored.
  void progress(FileRef ref) {
    tracked.progress(ref);
    scanDue |= untracked.files > 0;
    wake.run();
  }

  /// When [#tick] may start a scan.
  long nextScanAt() {
    return scanDue ? nextScanAt : lastScanAt + MissingFiles.MAX_BACKOFF_MILLIS;
  }

  /// Starts a scan of all files if one is due.
  void tick() {
    scanDue |= loop.now() - lastScanAt >= MissingFiles.MAX_BACKOFF_MILLIS;
    if (scanDue && !scanning && loop.now() >= nextScanAt) {
      scanning = true;
      scanDue = false;
      lastScanAt = loop.now();
      scan(null, new Count());
    }
  }

  private void scan(@Nullable FileRef after, Count left) {
    files
        .page(after, TransferCodec.MAX_FILES)
        .compose(page -> AsyncLoop.map(page.files(), file -> count(file, left)).map(page))
        .onComplete(page -> loop.execute(() -> scanned(page, left)), this::scanFailed);
  }

  /// A file whose state cannot be read counts as missing, and does not stop the scan.
  private Future<Void> count(LiveFile file, Count left) {
    return missingBytes(file)
        .otherwise(file.size())
        .onSuccess(bytes -> {
          if (bytes == 0 || tracked.hasRoomFor(file.ref())) {
            track(file.ref(), file, bytes);
          } else {
            left.add(bytes);
          }
        })
        .mapEmpty();
  }

  private void scanned(LiveFile.Page page, Count left) {
    if (closed) {
      return;
    }
    if (page.next() != null) {
      scan(page.next(), left);
      return;
    }
    int before = tracked.count();
    tracked.removeOlderThan(lastScanAt);
    scanDue |= left.files > 0 && tracked.count() < before;
    askAfterScan |= left.files > untracked.files;
    askAfterScan |= lastScanAt - askedAt >= MissingFiles.MAX_BACKOFF_MILLIS;
    untracked = left;
    endScan();
    if (askAfterScan && left.files > 0) {
      askedAt = lastScanAt;
      askForUntracked.run();
    }
    askAfterScan = false;
  }

  private void scanFailed(Throwable cause) {
    LOG.debug("cannot list the live files: {}", cause.toString());
    scanDue = true;
    endScan();
  }

  private void endScan() {
    scanning = false;
    wake.run();
    long pause = SCAN_PAUSE_FACTOR * (loop.now() - lastScanAt);
    nextScanAt = loop.now() + Math.max(MIN_SCAN_PAUSE_MILLIS, pause);
  }

  /// The next incomplete files. A page may be empty and still have a next one.
  Future<LiveFile.Page> page(@Nullable FileRef after) {
    if (untracked.files == 0) {
      return Future.succeededFuture(tracked.page(after, TransferCodec.MAX_FILES));
    }
    return files
        .page(after, TransferCodec.MAX_FILES)
        .compose(page ->
            AsyncLoop.map(page.files(), this::unlessComplete)
                .map(found -> found.stream().filter(Objects::nonNull).toList())
                .map(incomplete -> new LiveFile.Page(incomplete, page.next())));
  }

  private Future<@Nullable LiveFile> unlessComplete(LiveFile file) {
    return missingBytes(file).map(bytes -> bytes == 0 ? null : file).otherwiseEmpty();
  }

  void close() {
    closed = true;
  }
}
