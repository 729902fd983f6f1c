package dev.parley.client.content;

import dev.parley.base.Stable;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Pieces;
import org.jspecify.annotations.Nullable;

/// The metadata of a file that is attached to a message. The author provides it, so treat it as
/// untrusted.
@Stable
public interface Attachment {

  /// The largest file that the format allows, in bytes. A network may allow less.
  long MAX_BYTES = (long) Pieces.MAX_PIECES * Pieces.SLICE_BYTES;

  /// The most files that one message can have.
  int MAX_FILES = 32;

  /// Returns the key that decrypts the pieces of the file.
  Bytes key();

  /// Returns the file id, which identifies the file together with the message's author.
  Hash id();

  /// Returns the size in bytes, before encryption.
  long size();

  /// Returns the width of a picture or video, otherwise 0.
  int width();

  /// Returns the height of a picture or video, otherwise 0.
  int height();

  /// Returns the duration of a video or sound, 1 if it is unknown; otherwise 0.
  long milliseconds();

  /// Returns the ThumbHash of a picture or video, or the levels of a sound; may be empty.
  Bytes preview();

  /// Returns the file name, without paths or characters that hide or reverse text; may be empty.
  String name();

  /// Returns a small copy of a picture, which is fetched like any file, if any.
  @Nullable Attachment thumbnail();

  /// Returns the name and the size, for people: "[harbour.png, 213 KB]".
  default String label() {
    return "[" + title() + ", " + AttachmentImpl.describe(size()) + "]";
  }

  /// Returns the file name, or the claimed media type if the name is empty.
  default String title() {
    if (!name().isEmpty()) {
      return name();
    } else if (milliseconds() > 0) {
      return width() > 0 ? "video" : "voice message";
    }
    return width() > 0 ? "picture" : "file";
  }
}
