package dev.parley.node.replication.files;

import dev.parley.node.bus.files.FileRequest;
import dev.parley.protocol.records.FileRef;
import java.util.List;

/// A request of the file transfer protocol.
sealed interface TransferRequest {

  /// Asks which pieces of these files the peer has.
  record Have(List<FileRef> refs) implements TransferRequest {}

  /// Asks for a piece, or with [FileRequest#LIST] for the list.
  record Get(FileRef ref, int index) implements TransferRequest {}
}
