package dev.parley.client.files;

import dev.parley.base.Preview;

/// The progress of an upload or a download.
@Preview
public interface FileProgress {

  enum Stage {
    /// An upload reads its file once before it sends anything, to compute the file id.
    ENCRYPTING,
    SENDING,
    FETCHING
  }

  Stage stage();

  /// Returns the bytes completed in this stage, including those of earlier attempts.
  long done();

  /// Returns the bytes of the file, or of the range that is read.
  long total();

  default int percent() {
    return total() == 0 ? 100 : (int) (100 * done() / total());
  }
}
