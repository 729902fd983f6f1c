package dev.parley.node.bus;

import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.FileRef;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A file whose bytes the node should have: it has a record, and is not withdrawn.
///
/// @param size the sum of the lengths of its pieces
/// @param origin the node to which its author sent the record
/// @param hlc the HLC timestamp of the record
public record LiveFile(FileRef ref, long size, NodeId origin, long hlc) {
  /// Files in the order of their refs. A page may be empty and still have a next one.
  ///
  /// @param next where the next page continues, null after the last page
  public record Page(List<LiveFile> files, @Nullable FileRef next) {
    public Page {
      files = List.copyOf(files);
    }
  }
}
