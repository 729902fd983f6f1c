package dev.parley.node.files;

import static dev.parley.node.bus.files.FileRequest.LIST;
import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.files.FileState;
import dev.parley.node.bus.files.FileStats;
import dev.parley.node.bus.files.FileWanted;
import dev.parley.node.store.db.Durability;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Pieces;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads and writes the bytes of files. All methods block on disk I/O, and any thread may call
/// them. No file stays open between two calls. A refusal is thrown as [Refusal#toException].
public final class FileStore {

  private static final Logger LOG = LoggerFactory.getLogger(FileStore.class);

  private interface Action<T> {
    @Nullable T on(StoredFile file) throws IOException;
  }

  private final FileDirectory directory;
  private final Liveness liveness;
  private final Durability durability;
  private final FreeSpace space;
  private final Shards shards;
  private final FsyncQueue syncer;
  private final FileGarbageCollector collector;
  private final LongAdder writtenBytes = new LongAdder();
  private final LongAdder readBytes = new LongAdder();
  private final LongAdder damaged = new LongAdder();
  private volatile Consumer<FileWanted> dropped = _ -> {};

  public FileStore(
      FileDirectory directory, Liveness liveness, Durability durability, FreeSpace space) {
    this.directory = directory;
    this.liveness = liveness;
    this.durability = durability;
    this.space = space;
    this.shards = new Shards(directory);
    this.syncer = new FsyncQueue(directory, shards);
    this.collector = new FileGarbageCollector(directory, shards, syncer, liveness);
  }

  /// Sets the listener for corrupt pieces that were dropped and must be downloaded again.
  public void onDropped(Consumer<FileWanted> listener) {
    dropped = listener;
  }

  public FileGarbageCollector collector() {
    return collector;
  }

  FsyncQueue syncer() {
    return syncer;
  }

  /// Returns which pieces are stored. It skips hashing the piece list, since one small peer request
  /// can query many files.
  public FileState state(LiveFile file) throws IOException {
    int pieces = Pieces.count(file.size());
    return requireNonNull(
        with(
            file,
            FileState.nothing(pieces),
            stored -> {
              BitSet written = stored.marked(StoredFile.WRITTEN);
              for (int index : written.stream().toArray()) {
                has(file, stored, index);
              }
              return new FileState(pieces, true, Bytes.of(stored.marked().toByteArray()));
            }));
  }

  /// Reads a piece or the piece list of a file.
  public @Nullable Bytes read(LiveFile file, int index) throws IOException {
    if (index == LIST) {
      return with(file, null, stored -> Bytes.of(stored.list(file.ref().id())));
    }
    return isPiece(file, index) ? with(file, null, stored -> piece(file, stored, index)) : null;
  }

  private @Nullable Bytes piece(LiveFile file, StoredFile stored, int index) throws IOException {
    if (stored.mark(index) == StoredFile.ABSENT) {
      return null;
    }
    byte[] piece = stored.piece(index);
    if (piece == null) {
      drop(file, stored, index);
      return null;
    }
    readBytes.add(piece.length);
    return Bytes.of(piece);
  }

  /// Checks a piece or the list, and stores it. Returns whether it was new.
  ///
  /// @param known the hash of the bytes if a client has sent them; null if a peer has
  public boolean write(LiveFile file, int index, Bytes bytes, @Nullable Hash known)
      throws IOException {
    if (bytes.length() > Pieces.PIECE_BYTES || index != LIST && !isPiece(file, index)) {
      throw Refusal.WRONG_PIECE.toException("the file has no such piece");
    }
    Hash hash = known == null ? Hash.of(Blake3.hash(bytes.view())) : known;
    boolean isNew;
    try {
      isNew =
          index == LIST
              ? writeList(file, bytes, hash, known == null ? bytes.length() : file.size())
              : writePiece(file, index, bytes, hash);
    } catch (IOException e) {
      if (space.isExhausted()) {
        throw diskLow();
      }
      throw e;
    }
    // Fsync a duplicate upload too, since the first request's fsync may still be pending.
    if (durability == Durability.ALWAYS || syncer.isBehind()) {
      syncer.sync(file.ref());
    }
    return isNew;
  }

  private boolean writeList(LiveFile file, Bytes list, Hash hash, long room) throws IOException {
    FileRef ref = file.ref();
    if (!hash.equals(ref.id())) {
      throw Refusal.WRONG_PIECE.toException("the list does not match the file id");
    }
    if (list.length() != Pieces.count(file.size()) * Hash.LENGTH) {
      throw Refusal.WRONG_SIZE.toException("the list does not fit the size");
    }
    synchronized (shards.of(ref)) {
      if (read(file, LIST) != null) {
        return false;
      }
      // Check again, to avoid a race with the garbage collector.
      requireLive(file);
      if (!space.has(room)) {
        throw diskLow();
      }
      if (shards.usage().files() >= space.maxFiles()) {
        throw Refusal.DISK_LOW.toException("the disk has too many files");
      }
      collector.delete(ref);
      create(file, list);
      shards.of(ref).add(ref, new Usage(1, 0, 0));
      syncer.created(ref);
      return true;
    }
  }

  private void create(LiveFile file, Bytes list) throws IOException {
    Path unfinished = directory.unfinished(file.ref());
    Files.createDirectories(unfinished.getParent());
    try {
      try (FileChannel channel =
          FileChannel.open(unfinished, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        StoredFile.create(channel, file.size(), list.view());
      }
      Files.move(unfinished, directory.file(file.ref()), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      Files.deleteIfExists(unfinished);
      throw e;
    }
  }

  private boolean writePiece(LiveFile file, int index, Bytes piece, Hash hash) throws IOException {
    Boolean isNew =
        with(
            file,
            null,
            stored -> {
              if (!stored.names(index, hash.view())) {
                // Blame the sender only if the list is intact.
                stored.list(file.ref().id());
                throw Refusal.WRONG_PIECE.toException("the piece does not match the list");
              }
              if (piece.length() != Pieces.length(file.size(), index)) {
                throw Refusal.WRONG_SIZE.toException("the piece does not fit the size");
              }
              if (has(file, stored, index)) {
                return false;
              }
              add(file.ref(), stored, index, piece);
              return true;
            });
    if (isNew == null) {
      requireLive(file);
      throw Refusal.LIST_MISSING.toException("the node lacks the list");
    }
    return isNew;
  }

  private void add(FileRef ref, StoredFile stored, int index, Bytes piece) throws IOException {
    if (!space.has(piece.length())) {
      throw diskLow();
    }
    try {
      stored.put(index, piece.view(), StoredFile.WRITTEN);
    } catch (IOException e) {
      stored.trim();
      throw e;
    }
    syncer.written(ref, index);
    shards.of(ref).add(ref, new Usage(0, piece.length(), 0));
    writtenBytes.add(piece.length());
  }

  /// Whether a piece is stored. One that an earlier run wrote without an fsync is verified first.
  private boolean has(LiveFile file, StoredFile stored, int index) throws IOException {
    byte mark = stored.mark(index);
    if (mark != StoredFile.WRITTEN || syncer.knows(file.ref(), index)) {
      return mark != StoredFile.ABSENT;
    }
    if (stored.piece(index) == null) {
      drop(file, stored, index);
      return false;
    }
    syncer.written(file.ref(), index);
    return true;
  }

  private void drop(LiveFile file, StoredFile stored, int index) throws IOException {
    LOG.warn("piece {} of {} is damaged: dropped it", index, directory.file(file.ref()));
    stored.setMark(index, StoredFile.ABSENT);
    syncer.dropped(file.ref(), index);
    shards.of(file.ref()).add(file.ref(), new Usage(0, -Pieces.length(file.size(), index), 0));
    damaged.increment();
    dropped.accept(new FileWanted(file, index));
  }

  /// Runs an action under the lock of a file, if the disk has that file with this size.
  private <T> @Nullable T with(LiveFile file, @Nullable T absent, Action<T> action)
      throws IOException {
    FileRef ref = file.ref();
    synchronized (shards.of(ref)) {
      try (StoredFile stored = open(ref)) {
        return stored == null || stored.size() != file.size() ? absent : action.on(stored);
      } catch (StoredFile.Damaged e) {
        LOG.warn("dropped {}: {}", directory.file(ref), e.getMessage());
        collector.delete(ref);
        damaged.increment();
        dropped.accept(new FileWanted(file, LIST));
        return absent;
      }
    }
  }

  private @Nullable StoredFile open(FileRef ref) throws IOException {
    StoredFile stored = StoredFile.open(directory.file(ref), true);
    if (stored != null || !Files.exists(directory.held(ref))) {
      return stored;
    }
    // The purge of this file was undone, and the collector has not seen that yet.
    collector.check(ref);
    return StoredFile.open(directory.file(ref), true);
  }

  private void requireLive(LiveFile file) {
    LiveFile now = liveness.find(file.ref());
    if (now == null || now.size() != file.size()) {
      throw Refusal.NO_FILE.toException("the file is not live");
    }
  }

  /// Fsyncs all pending writes.
  public void sync() {
    syncer.syncAll();
  }

  public FileStats stats() {
    Usage usage = shards.usage();
    return new FileStats(
        usage.files(),
        usage.bytes(),
        usage.heldBytes(),
        writtenBytes.sum(),
        readBytes.sum(),
        damaged.sum(),
        collector.freed(),
        !space.has(Pieces.PIECE_BYTES) || usage.files() >= space.maxFiles());
  }

  private static boolean isPiece(LiveFile file, int index) {
    return index >= 0 && index < Pieces.count(file.size());
  }

  private static RuntimeException diskLow() {
    return Refusal.DISK_LOW.toException("there is too little free disk space for files");
  }
}
