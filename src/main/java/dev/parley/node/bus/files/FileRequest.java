package dev.parley.node.bus.files;

import dev.parley.node.bus.LiveFile;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import org.jspecify.annotations.Nullable;

/// A request for the verticle that keeps the bytes of files. See [FilesClient].
public sealed interface FileRequest {

  /// The sentinel piece index that denotes a file's piece list.
  int LIST = -1;

  /// Queries which pieces of a file are stored. The reply is [FileState].
  record State(LiveFile file) implements FileRequest {}

  /// Reads a piece or the list. The reply is [FileBytes].
  record Read(LiveFile file, int index) implements FileRequest {}

  /// Stores a piece or the piece list. The reply is whether it was new.
  ///
  /// @param hash the hash of the bytes if a client has sent them; null if a peer has
  record Write(LiveFile file, int index, Bytes bytes, @Nullable Hash hash) implements FileRequest {}

  /// Publishes [FileWanted], and waits a few seconds for the piece or the list. The reply is
  /// [FileBytes].
  record Await(LiveFile file, int index) implements FileRequest {}

  /// Queries the file store's statistics. The reply is [FileStats].
  record Stats() implements FileRequest {}
}
