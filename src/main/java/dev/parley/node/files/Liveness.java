package dev.parley.node.files;

import dev.parley.node.bus.LiveFile;
import dev.parley.protocol.records.FileRef;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Tells the garbage collector which files are still referenced by records. Thread-safe. Methods
/// throw if the records cannot be read.
public interface Liveness {

  /// Returns the file if it is live. Blocks on disk I/O.
  @Nullable LiveFile find(FileRef ref);

  /// Whether a file that is not live may be deleted. That is not so while records may be missing,
  /// or while a purge is under way. Does not block.
  boolean isReliable();

  /// Whether the undo of a purge could make a file live again. Blocks on disk I/O.
  boolean mayReturn(FileRef ref) throws IOException;

  /// A number that changes when [#mayReturn] may have changed. Does not block.
  long undoVersion();
}
