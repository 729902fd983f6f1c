package dev.parley.client.files;

import dev.parley.base.Stable;
import org.jspecify.annotations.NullMarked;

/**
 * How far the transfer of a file is.
 *
 * @param done bytes of this stage, also those of an earlier attempt
 * @param total the bytes of the file, or of the range that is read
 */
@Stable
@NullMarked
public record FileProgress(Stage stage, long done, long total) {

  /** What happens now. */
  public enum Stage {
    /** An upload reads its file once before it sends anything, to compute the file id. */
    ENCRYPTING,
    SENDING,
    FETCHING
  }

  /** From 0 to 100. */
  public int percent() {
    return total == 0 ? 100 : (int) (100 * done / total);
  }
}
