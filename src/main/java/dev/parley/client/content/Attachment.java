package dev.parley.client.content;

import dev.parley.base.Stable;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Pieces;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The description of a file that is attached to a message. All of it is its author's claim. */
@Stable
@NullMarked
public interface Attachment {

  /** The largest file that the format allows, in bytes. A network may allow less. */
  long MAX_BYTES = (long) Pieces.MAX_PIECES * Pieces.SLICE_BYTES;

  /** The most files that one message can have. */
  int MAX_FILES = 32;

  /** The key that decrypts the pieces of the file. */
  Bytes key();

  /** Names the file, together with the message's author. */
  Hash id();

  /** The size in bytes, before encryption. */
  long size();

  /** The width of a picture or video, otherwise 0. */
  int width();

  /** The height of a picture or video, otherwise 0. */
  int height();

  /** The duration of a video or sound, 1 if it is unknown; otherwise 0. */
  long milliseconds();

  /** The ThumbHash of a picture or video, or the levels of a sound; may be empty. */
  Bytes preview();

  /** The file name, without paths or characters that hide or reverse text; may be empty. */
  String name();

  /** A small copy of a picture, which is fetched like any file; null if there is none. */
  @Nullable Attachment thumbnail();

  /** The name and the size, for people: "[harbour.png, 213 KB]". */
  default String label() {
    return "[" + title() + ", " + AttachmentImpl.describe(size()) + "]";
  }

  /** Its name, or what it claims to be if it has none. */
  default String title() {
    if (!name().isEmpty()) {
      return name();
    } else if (milliseconds() > 0) {
      return width() > 0 ? "video" : "voice message";
    }
    return width() > 0 ? "picture" : "file";
  }
}
