package dev.parley.node.replication.files;

import static dev.parley.node.bus.files.FileRequest.LIST;

import dev.parley.libp2p.Loop;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.files.FileState;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// The files of a node in virtual time. A piece is right if it has its length and its first byte.
final class MemoryFiles implements LocalFiles {

  final TreeMap<FileRef, LiveFile> live = new TreeMap<>();

  /// The indexes of all pieces that were written, in order and with repeats.
  final List<Integer> written = new ArrayList<>();

  private final Loop loop;
  private final Map<FileRef, BitSet> held = new HashMap<>();
  UnaryOperator<Bytes> onRead = bytes -> bytes;
  long readMillis;
  boolean diskLow;
  int lookups;
  int reads;
  int mostReadsAtOnce;
  private int reading;

  MemoryFiles(Loop loop) {
    this.loop = loop;
  }

  /// Stores the list and a range of pieces, as an upload does.
  void hold(LiveFile file, int from, int to) {
    held.computeIfAbsent(file.ref(), _ -> new BitSet()).set(from, to);
  }

  boolean has(LiveFile file, int index) {
    BitSet pieces = held.get(file.ref());
    return pieces != null && (index == LIST || pieces.get(index));
  }

  boolean hasAll(LiveFile file) {
    return has(file, LIST) && held.get(file.ref()).cardinality() == Pieces.count(file.size());
  }

  private static int length(LiveFile file, int index) {
    long size = file.size();
    return index == LIST ? Pieces.count(size) * Hash.LENGTH : Pieces.length(size, index);
  }

  @Override
  public Future<LiveFile> find(FileRef ref) {
    lookups++;
    return after(0, () -> live.get(ref));
  }

  @Override
  public Future<LiveFile.Page> page(FileRef after, int limit) {
    List<LiveFile> files =
        (after == null ? live : live.tailMap(after, false)).values().stream().limit(limit).toList();
    FileRef next = files.size() < limit ? null : files.get(limit - 1).ref();
    return after(0, () -> new LiveFile.Page(files, next));
  }

  @Override
  public Future<FileState> state(LiveFile file) {
    int count = Pieces.count(file.size());
    BitSet pieces = held.get(file.ref());
    FileState state =
        pieces == null
            ? FileState.nothing(count)
            : new FileState(count, true, Bytes.of(pieces.toByteArray()));
    return after(0, () -> state);
  }

  @Override
  public Future<Bytes> read(LiveFile file, int index) {
    reads++;
    mostReadsAtOnce = Math.max(mostReadsAtOnce, ++reading);
    return after(readMillis, () -> has(file, index) ? onRead.apply(piece(file, index)) : null)
        .onComplete(_ -> reading--);
  }

  private static Bytes piece(LiveFile file, int index) {
    byte[] bytes = new byte[length(file, index)];
    bytes[0] = (byte) index;
    return Bytes.of(bytes);
  }

  @Override
  public Future<?> write(LiveFile file, int index, Bytes bytes) {
    return after(0, () -> store(file, index, bytes))
        .compose(refusal ->
            refusal == null
                ? Future.succeededFuture()
                : Future.failedFuture(refusal.toException("refused")));
  }

  private Refusal store(LiveFile file, int index, Bytes bytes) {
    if (!live.containsKey(file.ref())) {
      return Refusal.NO_FILE;
    }
    if (diskLow) {
      return Refusal.DISK_LOW;
    }
    if (bytes.length() != length(file, index) || bytes.at(0) != (byte) index) {
      return Refusal.WRONG_PIECE;
    }
    if (index == LIST) {
      hold(file, 0, 0);
    } else {
      held.get(file.ref()).set(index);
      written.add(index);
    }
    return null;
  }

  @Override
  public Future<Boolean> isDiskLow() {
    return after(0, () -> diskLow);
  }

  private <T> Future<T> after(long millis, Supplier<T> result) {
    Promise<T> promise = Promise.promise();
    loop.schedule(millis, () -> promise.complete(result.get()));
    return promise.future();
  }
}
