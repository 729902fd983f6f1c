package dev.parley.node.files;

import dev.parley.node.bus.LiveFile;
import dev.parley.node.store.db.Durability;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.records.FileRef;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Records that say what a test tells them to.
public final class FakeLiveness implements Liveness {

  final Map<FileRef, LiveFile> live = new ConcurrentHashMap<>();
  volatile boolean isReliable = true;
  volatile boolean fails;

  public SampleFile add(SampleFile file) {
    live.put(file.ref(), file.live());
    return file;
  }

  /// A store on a disk that always has room.
  public FileStore storeIn(FileDirectory directory) {
    return new FileStore(directory, this, Durability.INTERVAL, _ -> true);
  }

  @Override
  public LiveFile find(FileRef ref) {
    if (fails) {
      throw new StoreException("a table is damaged");
    }
    return live.get(ref);
  }

  @Override
  public boolean isReliable() {
    return isReliable;
  }

  @Override
  public boolean mayReturn(FileRef ref) {
    return false;
  }

  @Override
  public long undoVersion() {
    return 0;
  }
}
