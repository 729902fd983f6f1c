package dev.parley.client.media;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The format and size of a picture, read from its headers without decoding it. Clients show PNG,
/// JPEG, GIF and WebP.
public record Picture(@Nullable Format format, int width, int height) {

  /// The pixel limit for showing a picture, since a file of a few kilobytes can decode to a
  /// gigabyte.
  private static final long MAX_PIXELS = 40_000_000;

  private static final int SEGMENT = 0xff;
  private static final int FIRST_FRAME = 0xc0;
  private static final int LAST_FRAME = 0xcf;
  private static final int FIRST_WITHOUT_LENGTH = 0xd0;
  private static final int SCAN = 0xda;

  public enum Format {
    PNG("\u0089PNG\r\n\u001a\n"),
    JPEG("\u00ff\u00d8\u00ff"),
    GIF("GIF8"),
    WEBP("RIFF");

    private final String beginning;

    Format(String beginning) {
      this.beginning = beginning;
    }

    /// The format of a file by its first bytes, empty if it is none of these.
    public static Optional<Format> of(byte[] file) {
      String first = text(file, 0, 12);
      for (Format format : values()) {
        if (first.startsWith(format.beginning)) {
          boolean isSame =
              switch (format) {
                case GIF -> first.matches("(?s)GIF8[79]a.*");
                case WEBP -> first.endsWith("WEBP");
                default -> true;
              };
          return isSame ? Optional.of(format) : Optional.empty();
        }
      }
      return Optional.empty();
    }
  }

  /// Reads the headers of a file; empty if it is not a picture that clients show.
  public static Optional<Picture> of(byte[] file) {
    try {
      return Format.of(file).flatMap(format -> read(format, ByteBuffer.wrap(file)));
    } catch (IndexOutOfBoundsException _) {
      return Optional.empty(); // The file is truncated.
    }
  }

  private static Optional<Picture> read(Format format, ByteBuffer in) {
    return switch (format) {
      case PNG -> png(in);
      case JPEG -> jpeg(in);
      case GIF -> gif(in.order(ByteOrder.LITTLE_ENDIAN));
      case WEBP -> webp(in.order(ByteOrder.LITTLE_ENDIAN));
    };
  }

  private static Optional<Picture> of(Format format, long width, long height) {
    // The height is at most 2^32 and the width is checked first, so the product cannot overflow.
    boolean isShown =
        width > 0 && height > 0 && width <= MAX_PIXELS && width * height <= MAX_PIXELS;
    return isShown ? Optional.of(new Picture(format, (int) width, (int) height)) : Optional.empty();
  }

  private static Optional<Picture> png(ByteBuffer in) {
    return text(in.array(), 12, 4).equals("IHDR")
        ? of(
            Format.PNG,
            Integer.toUnsignedLong(in.getInt(16)),
            Integer.toUnsignedLong(in.getInt(20)))
        : Optional.empty();
  }

  /// Finds the frame header, which follows the tables and metadata. Parsing is strict, so that a
  /// decoder cannot find a different frame by reading one of the length fields as a marker.
  private static Optional<Picture> jpeg(ByteBuffer in) {
    int at = 2;
    while (u8(in, at) == SEGMENT) {
      int marker = u8(in, at + 1);
      if (marker == SEGMENT) {
        at++; // A fill byte.
      } else if (marker < FIRST_FRAME || marker >= FIRST_WITHOUT_LENGTH && marker <= SCAN) {
        return Optional.empty();
      } else if (isFrame(marker)) {
        return of(Format.JPEG, u16(in, at + 7), u16(in, at + 5));
      } else {
        at += 2 + u16(in, at + 2);
      }
    }
    return Optional.empty();
  }

  private static boolean isFrame(int marker) {
    return marker <= LAST_FRAME && marker != 0xc4 && marker != 0xc8 && marker != 0xcc;
  }

  /// Uses the size of the largest frame, since decoders allocate that whatever the header says.
  private static Optional<Picture> gif(ByteBuffer in) {
    int width = u16(in, 6);
    int height = u16(in, 8);
    for (GifBlock block : GifBlock.all(in.array())) {
      if (block.isFrame()) {
        width = Math.max(width, u16(in, block.start() + 1) + u16(in, block.start() + 5));
        height = Math.max(height, u16(in, block.start() + 3) + u16(in, block.start() + 7));
      }
    }
    return of(Format.GIF, width, height);
  }

  private static Optional<Picture> webp(ByteBuffer in) {
    return switch (text(in.array(), 12, 4)) {
      case "VP8X" -> of(Format.WEBP, 1 + (in.getInt(24) & 0xffffff), 1 + (in.getInt(26) >>> 8));
      case "VP8 " -> of(Format.WEBP, u16(in, 26) & 0x3fff, u16(in, 28) & 0x3fff);
      case "VP8L" ->
          of(Format.WEBP, 1 + (in.getInt(21) & 0x3fff), 1 + (in.getInt(21) >> 14 & 0x3fff));
      default -> Optional.empty();
    };
  }

  private static int u8(ByteBuffer in, int at) {
    return Byte.toUnsignedInt(in.get(at));
  }

  private static int u16(ByteBuffer in, int at) {
    return Short.toUnsignedInt(in.getShort(at));
  }

  /// Reads bytes as Latin-1 characters; fewer if the file ends earlier.
  static String text(byte[] file, int from, int length) {
    int start = Math.min(from, file.length);
    return new String(
        file, start, Math.min(length, file.length - start), StandardCharsets.ISO_8859_1);
  }
}
