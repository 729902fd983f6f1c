package dev.parley.node.sync;

import dev.parley.node.replication.verification.Replica;
import dev.parley.node.replication.verification.Replica.Stored;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;

/// Stores many records in chunks, so that the writer serves others in between. While one chunk is
/// written, the signatures of the next are verified.
final class ChunkedStore implements RequestWindow.Source {

  /// Records per chunk: tens of milliseconds for the writer, and a small part of its queue.
  private static final int CHUNK = 1_024;

  /// A chunk also ends at this size, since its records take more memory when they are decoded.
  private static final int CHUNK_BYTES = 1 << 20;

  private static final int MAX_IN_FLIGHT = 2;

  private final Replica replica;
  private final Domain domain;
  private final List<byte[]> records;
  private final Consumer<Stored> listener;
  private Stored stored = Stored.NONE;
  private int next;

  private ChunkedStore(
      Replica replica, Domain domain, List<byte[]> records, Consumer<Stored> listener) {
    this.replica = replica;
    this.domain = domain;
    this.records = records;
    this.listener = listener;
  }

  /// Stores records in chunks, and stops at the first chunk with a forged one.
  ///
  /// @param listener receives the result of each chunk
  static Future<Stored> store(
      Replica replica, Domain domain, List<byte[]> records, Consumer<Stored> listener) {
    ChunkedStore chunks = new ChunkedStore(replica, domain, records, listener);
    return RequestWindow.run(MAX_IN_FLIGHT, chunks).map(_ -> chunks.stored);
  }

  @Override
  public boolean hasNext() {
    return next < records.size() && stored.forged() == 0;
  }

  @Override
  public Future<Future<Void>> next() {
    int first = next;
    int last = Math.min(records.size(), first + CHUNK);
    for (int bytes = 0; next < last && bytes < CHUNK_BYTES; next++) {
      bytes += records.get(next).length;
    }
    List<byte[]> chunk = records.subList(first, next);
    return Future.succeededFuture(
        replica
            .store(domain, chunk)
            .map(result -> {
              stored = stored.plus(result);
              listener.accept(result);
              return null;
            }));
  }
}
