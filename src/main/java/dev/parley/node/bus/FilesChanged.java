package dev.parley.node.bus;

import dev.parley.protocol.records.FileRef;
import java.util.List;

/**
 * Published after a write that may have made files live, or not live any more.
 *
 * @param refs the files; empty if any file may have changed
 */
public record FilesChanged(List<FileRef> refs) {
  public FilesChanged {
    refs = List.copyOf(refs);
  }
}
