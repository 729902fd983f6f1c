package dev.parley.node.files;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.protocol.records.FileRef;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The lock for the files of one folder, and their usage. The files are counted while others
/// change, without holding the lock for long.
final class Shard {

  private volatile Usage usage = Usage.NONE;

  /// The files that the running usage scan has not visited; null while no scan runs.
  private @Nullable Set<FileRef> uncounted;

  @LateInit private Usage counted;

  Usage usage() {
    return usage;
  }

  synchronized void add(FileRef ref, Usage change) {
    usage = usage.plus(change);
    if (uncounted != null && !uncounted.contains(ref)) {
      counted = counted.plus(change);
    }
  }

  /// Starts a usage scan of these files, and takes ownership of the set.
  synchronized void beginCount(Set<FileRef> files) {
    uncounted = files;
    counted = Usage.NONE;
  }

  synchronized void count(FileRef ref, Usage found) {
    requireNonNull(uncounted).remove(ref);
    counted = counted.plus(found);
  }

  synchronized void endCount() {
    usage = counted;
    uncounted = null;
  }
}
