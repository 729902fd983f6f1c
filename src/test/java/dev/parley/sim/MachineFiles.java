package dev.parley.sim;

import dev.parley.libp2p.Loop;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.OptionalReply;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.files.FileState;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.files.FileStore;
import dev.parley.node.files.Liveness;
import dev.parley.node.replication.files.LocalFiles;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.db.Durability;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.FileRef;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.Callable;

/// The real files of a machine, on a disk that takes a while. Nothing is deleted from it.
final class MachineFiles implements LocalFiles {

  private static final int MOST_MILLIS = 6;

  private final Loop loop;
  private final MachineStore records;
  private final FileStore files;
  private final boolean lies;

  /// @param lies whether it damages half of what it reads
  MachineFiles(Loop loop, InlineStore store, MachineStore records, Disk disk, boolean lies) {
    this.loop = loop;
    this.records = records;
    this.lies = lies;
    files =
        new FileStore(
            new FileDirectory(disk.files()), new Records(store), Durability.NEVER, _ -> true);
  }

  private record Records(InlineStore store) implements Liveness {

    @Override
    public LiveFile find(FileRef ref) {
      return store.answer(new Query.FileOf(ref, null)).file();
    }

    @Override
    public boolean isReliable() {
      return false;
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

  /// The same files without a delay.
  FileStore store() {
    return files;
  }

  @Override
  public Future<LiveFile> find(FileRef ref) {
    return records
        .<OptionalReply.File>query(new Query.FileOf(ref, null))
        .map(OptionalReply.File::file);
  }

  @Override
  public Future<LiveFile.Page> page(FileRef after, int limit) {
    return records.query(new Query.LiveFiles(after, limit));
  }

  @Override
  public Future<FileState> state(LiveFile file) {
    return later(() -> files.state(file));
  }

  @Override
  public Future<Bytes> read(LiveFile file, int index) {
    return later(() -> files.read(file, index)).map(this::perhapsDamaged);
  }

  private Bytes perhapsDamaged(Bytes bytes) {
    if (!lies || bytes == null || loop.random().nextBoolean()) {
      return bytes;
    }
    byte[] damaged = bytes.toArray();
    damaged[loop.random().nextInt(damaged.length)]++;
    return Bytes.of(damaged);
  }

  @Override
  public Future<?> write(LiveFile file, int index, Bytes bytes) {
    return later(() -> files.write(file, index, bytes, null));
  }

  @Override
  public Future<Boolean> isDiskLow() {
    return Future.succeededFuture(false);
  }

  private <T> Future<T> later(Callable<T> work) {
    Promise<T> promise = Promise.promise();
    loop.schedule(loop.random().nextInt(MOST_MILLIS), () -> promise.handle(now(work)));
    return promise.future();
  }

  private static <T> Future<T> now(Callable<T> work) {
    try {
      return Future.succeededFuture(work.call());
    } catch (Exception e) {
      return Future.failedFuture(e);
    }
  }
}
