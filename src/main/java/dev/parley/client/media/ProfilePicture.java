package dev.parley.client.media;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/// Validates the pictures of users and groups: a small PNG, JPEG or WebP without animation.
public final class ProfilePicture {

  public static final int MAX_BYTES = 4_096;
  public static final int MAX_SIDE = 512;

  private static final int WEBP_FLAGS = 20;
  private static final int ANIMATED = 2;

  private ProfilePicture() {}

  /// Validates a published picture; empty if it is unsafe to decode.
  public static Optional<byte[]> read(Bytes published) {
    return Optional.of(published.toArray()).filter(file -> defect(file).isEmpty());
  }

  /// Strips a picture's metadata for publishing. An empty file stays empty.
  ///
  /// @throws MalformedException if the file is not a valid profile picture
  public static Bytes prepare(byte[] file) {
    if (file.length == 0) {
      return Bytes.EMPTY;
    }
    byte[] bare = Picture.of(file).isPresent() ? PictureMetadata.remove(file) : file;
    Optional<String> defect = defect(bare);
    if (defect.isPresent()) {
      throw new MalformedException("the picture", defect.get());
    }
    return Bytes.of(bare);
  }

  private static Optional<String> defect(byte[] file) {
    Picture picture = Picture.of(file).orElse(null);
    if (picture == null || mayBeAnimated(picture, file)) {
      return Optional.of("must be a small PNG, JPEG or WebP without animation");
    }
    if (file.length > MAX_BYTES || Math.max(picture.width(), picture.height()) > MAX_SIDE) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "has %d bytes and %d x %d pixels, but may have at most %d bytes and %d x %d pixels",
              file.length,
              picture.width(),
              picture.height(),
              MAX_BYTES,
              MAX_SIDE,
              MAX_SIDE));
    }
    return Optional.empty();
  }

  /// Detects animations. They are refused since hundreds of frames fit into a few kilobytes, and a
  /// list shows many pictures at once.
  private static boolean mayBeAnimated(Picture picture, byte[] file) {
    return switch (requireNonNull(picture.format())) {
      case GIF -> true;
      case JPEG -> false;
      case PNG -> latin1(file).contains("acTL");
      case WEBP -> latin1(file).startsWith("VP8X", 12) && (file[WEBP_FLAGS] & ANIMATED) != 0;
    };
  }

  private static String latin1(byte[] file) {
    return new String(file, StandardCharsets.ISO_8859_1);
  }
}
