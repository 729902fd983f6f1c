package dev.parley.node.replication.files;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.files.FileRequest;
import dev.parley.node.bus.files.FileState;
import dev.parley.node.bus.files.FileStats;
import dev.parley.node.bus.files.FilesClient;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.FileRef;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;

/// Reaches the node's files over the event bus. Confined to one Vert.x context.
public final class BusFiles implements LocalFiles {

  /// The limit on in-flight event bus requests. The downloader and the server also limit their own;
  /// each peer adds up to two.
  private static final int MAX_IN_FLIGHT = 1_024;

  private final ReaderClient reader;
  private final FilesClient files;

  public BusFiles(Vertx vertx, Addresses addresses) {
    reader = new ReaderClient(vertx, addresses, MAX_IN_FLIGHT);
    files = new FilesClient(vertx, addresses, MAX_IN_FLIGHT);
  }

  @Override
  public Future<@Nullable LiveFile> find(FileRef ref) {
    return reader.fileOf(new Query.FileOf(ref, null));
  }

  @Override
  public Future<LiveFile.Page> page(@Nullable FileRef after, int limit) {
    return reader.ask(new Query.LiveFiles(after, limit));
  }

  @Override
  public Future<FileState> state(LiveFile file) {
    return files.state(file);
  }

  @Override
  public Future<@Nullable Bytes> read(LiveFile file, int index) {
    return files.piece(file, index);
  }

  @Override
  public Future<?> write(LiveFile file, int index, Bytes bytes) {
    return index == FileRequest.LIST
        ? files.putList(file, bytes)
        : files.putPiece(file, index, bytes);
  }

  @Override
  public Future<Boolean> isDiskLow() {
    return files.stats().map(FileStats::diskLow);
  }
}
