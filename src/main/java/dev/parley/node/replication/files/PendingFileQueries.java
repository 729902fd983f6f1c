package dev.parley.node.replication.files;

import dev.parley.node.bus.LiveFile;
import dev.parley.protocol.records.FileRef;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The files about which one peer is still to be asked. Those that readers wait for come first. Due
/// files then take turns with a sweep, which pages through all incomplete files.
final class PendingFileQueries {

  /// The maximum number of queued due files; the overflow is left to a sweep.
  private static final int MAX_DUE = 1_024;

  private final FileInventory inventory;
  private final Map<FileRef, LiveFile> urgent = new LinkedHashMap<>();
  private final Map<FileRef, LiveFile> due = new LinkedHashMap<>();
  private boolean sweepDue = true;
  private boolean isSweepNext;

  /// The position at which the running sweep over incomplete files continues.
  private @Nullable FileRef position;

  PendingFileQueries(FileInventory inventory) {
    this.inventory = inventory;
  }

  void add(LiveFile file) {
    if (due.size() < MAX_DUE) {
      due.put(file.ref(), file);
    } else if (!due.containsKey(file.ref())) {
      addAll();
    }
  }

  void addUrgent(LiveFile file) {
    if (urgent.size() < TransferCodec.MAX_FILES) {
      urgent.put(file.ref(), file);
    }
  }

  /// Schedules a sweep over all incomplete files, after any running one.
  void addAll() {
    sweepDue = true;
  }

  boolean hasUrgent() {
    return !urgent.isEmpty();
  }

  boolean isEmpty() {
    return urgent.isEmpty() && due.isEmpty() && !hasSweep();
  }

  private boolean hasSweep() {
    return sweepDue || position != null;
  }

  /// The files for the next request, which may be none.
  Future<List<LiveFile>> next() {
    if (hasUrgent()) {
      return Future.succeededFuture(take(urgent));
    }
    isSweepNext = hasSweep() && (due.isEmpty() || !isSweepNext);
    if (!isSweepNext) {
      return Future.succeededFuture(take(due));
    }
    sweepDue &= position != null;
    return inventory
        .page(position)
        .map(page -> {
          position = page.next();
          return page.files();
        });
  }

  private static List<LiveFile> take(Map<FileRef, LiveFile> queue) {
    List<LiveFile> first = queue.values().stream().limit(TransferCodec.MAX_FILES).toList();
    first.forEach(file -> queue.remove(file.ref()));
    return first;
  }
}
