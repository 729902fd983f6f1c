package dev.parley.node.files;

import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Query;
import dev.parley.node.store.Store;
import dev.parley.node.store.purge.PurgedFiles;
import dev.parley.protocol.records.FileRef;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Looks up file liveness directly in this process's store, so that a file is checked and changed
/// under one lock.
public final class StoreLiveness implements Liveness {

  private final Store store;

  private final @Nullable PurgedFiles purged;

  public StoreLiveness(Store store) {
    this.store = store;
    this.purged = store.purgedFiles();
  }

  @Override
  public @Nullable LiveFile find(FileRef ref) {
    return store.reads().answer(new Query.FileOf(ref, null)).file();
  }

  @Override
  public boolean isReliable() {
    return store.isSettled();
  }

  @Override
  public boolean mayReturn(FileRef ref) throws IOException {
    return purged != null && purged.contains(ref);
  }

  @Override
  public long undoVersion() {
    return store.health().undoVersion();
  }
}
