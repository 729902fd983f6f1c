package dev.parley.node.files;

import dev.parley.node.bus.LiveFile;
import dev.parley.protocol.records.FileRef;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What the records say about files. Any thread may ask. A method that cannot answer throws. */
public interface Liveness {

  @Nullable LiveFile find(FileRef ref);

  /**
   * Whether a file that is not live may be deleted. That is not so while records may be missing, or
   * while a purge is under way. Does not block.
   */
  boolean isReliable();

  /** Whether the undo of a purge could make a file live again. Blocks on the disk. */
  boolean mayReturn(FileRef ref) throws IOException;

  /** A number that changes when {@link #mayReturn} may have changed. Does not block. */
  long undoVersion();
}
