package dev.parley.node.replication.files;

import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.files.FileRequest;
import dev.parley.node.bus.files.FileState;
import dev.parley.node.bus.files.FilesClient;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.FileRef;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/// The files of this node: which are live, and their bytes. The index [FileRequest#LIST] means the
/// list. Futures complete on the loop of the caller.
public interface LocalFiles {

  Future<@Nullable LiveFile> find(FileRef ref);

  /// The live files after a ref, or from the first one if it is null.
  Future<LiveFile.Page> page(@Nullable FileRef after, int limit);

  Future<FileState> state(LiveFile file);

  Future<@Nullable Bytes> read(LiveFile file, int index);

  /// Checks a piece and stores it. Fails with the refusals of [FilesClient].
  Future<?> write(LiveFile file, int index, Bytes bytes);

  Future<Boolean> isDiskLow();
}
