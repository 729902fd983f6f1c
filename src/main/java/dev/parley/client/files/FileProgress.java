package dev.parley.client.files;

import dev.parley.base.Stable;
import org.jspecify.annotations.NullMarked;

/** How far the transfer of a file is. */
@Stable
@NullMarked
public interface FileProgress {

  /** What happens now. */
  enum Stage {
    /** An upload reads its file once before it sends anything, to compute the file id. */
    ENCRYPTING,
    SENDING,
    FETCHING
  }

  Stage stage();

  /** Bytes of this stage, also those of an earlier attempt. */
  long done();

  /** The bytes of the file, or of the range that is read. */
  long total();

  /** From 0 to 100. */
  default int percent() {
    return total() == 0 ? 100 : (int) (100 * done() / total());
  }
}
