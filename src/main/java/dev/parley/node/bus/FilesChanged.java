package dev.parley.node.bus;

import dev.parley.protocol.records.FileRef;
import java.util.List;

/// Published after a commit that may have changed which files are live, that is, referenced by a
/// record.
///
/// @param refs the affected files; empty if any file may be affected
public record FilesChanged(List<FileRef> refs) {
  public FilesChanged {
    refs = List.copyOf(refs);
  }
}
