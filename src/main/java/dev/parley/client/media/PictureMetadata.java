package dev.parley.client.media;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Set;

/// Removes metadata from pictures, such as location, time and owner. The pixels and the orientation
/// of a photo are kept.
public final class PictureMetadata {

  private static final Set<String> PNG_CHUNKS =
      Set.of(
          "tRNS", "gAMA", "cHRM", "sRGB", "iCCP", "sBIT", "pHYs", "bKGD", "acTL", "fcTL", "fdAT");

  private static final Set<String> WEBP_CHUNKS =
      Set.of("VP8X", "VP8 ", "VP8L", "ALPH", "ANIM", "ANMF", "ICCP");

  private static final int NOT_METADATA = ~0x0c;
  private static final int EXIF = 0xe1;
  private static final int ORIENTATION = 0x0112;

  private PictureMetadata() {}

  /// Returns a picture without its metadata, and any other file unchanged.
  public static byte[] remove(byte[] file) {
    try {
      return Picture.Format.of(file)
          .map(format ->
              switch (format) {
                case PNG -> png(file);
                case JPEG -> jpeg(file);
                case GIF -> gif(file);
                case WEBP -> webp(file);
              })
          .orElse(file);
    } catch (IndexOutOfBoundsException _) {
      return file; // The header is truncated, so it is not a picture.
    }
  }

  private static byte[] png(byte[] file) {
    ByteBuffer in = ByteBuffer.wrap(file);
    ByteArrayOutputStream out = new ByteArrayOutputStream(file.length);
    out.write(file, 0, 8);
    String type = "";
    for (int at = 8; at + 12 <= file.length && !type.equals("IEND"); ) {
      int length = 12 + in.getInt(at);
      type = Picture.text(file, at + 4, 4);
      if (length < 12 || length > file.length - at) {
        break;
      }
      if (Character.isUpperCase(type.charAt(0)) || PNG_CHUNKS.contains(type)) {
        out.write(file, at, length);
      }
      at += length;
    }
    return out.toByteArray();
  }

  private static byte[] gif(byte[] file) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(file.length);
    out.write(file, 0, Math.min(file.length, GifBlock.first(file)));
    for (GifBlock block : GifBlock.all(file)) {
      boolean isRepetition =
          block.label() == 0xff && Picture.text(file, block.start() + 3, 11).equals("NETSCAPE2.0");
      if (block.isFrame() || block.label() == 0xf9 || isRepetition) {
        out.write(file, block.start(), block.end() - block.start());
      }
    }
    out.write(0x3b);
    return out.toByteArray();
  }

  private static byte[] webp(byte[] file) {
    ByteBuffer in = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
    ByteBuffer out = ByteBuffer.allocate(file.length).order(ByteOrder.LITTLE_ENDIAN);
    out.put(file, 0, 12);
    for (int at = 12; at + 8 <= file.length; ) {
      long length = 8 + Integer.toUnsignedLong(in.getInt(at + 4));
      int end = (int) Math.min(file.length, at + length + length % 2);
      String type = Picture.text(file, at, 4);
      if (WEBP_CHUNKS.contains(type)) {
        int copy = out.position();
        out.put(file, at, end - at);
        if (type.equals("VP8X")) {
          out.put(copy + 8, (byte) (out.get(copy + 8) & NOT_METADATA));
        }
      }
      at = end;
    }
    out.putInt(4, out.position() - 8);
    return Arrays.copyOf(out.array(), out.position());
  }

  private static byte[] jpeg(byte[] file) {
    ByteBuffer in = ByteBuffer.wrap(file);
    ByteArrayOutputStream out = new ByteArrayOutputStream(file.length);
    out.write(file, 0, 2);
    int at = 2;
    while (at + 4 <= file.length && u8(in, at) == 0xff) {
      int marker = u8(in, at + 1);
      if (marker == 0xff) {
        at++; // A fill byte.
        continue;
      } else if (marker == 0xd9) {
        break;
      }
      int end = Math.min(file.length, at + 2 + Short.toUnsignedInt(in.getShort(at + 2)));
      end = marker == 0xda ? endOfScan(in, end) : end;
      if (marker == EXIF) {
        out.writeBytes(direction(in.slice(at, end - at)));
      } else if (isNeeded(marker, Picture.text(file, at + 4, 11))) {
        out.write(file, at, end - at);
      }
      at = end;
    }
    out.write(0xff);
    out.write(0xd9);
    return out.toByteArray();
  }

  private static boolean isNeeded(int marker, String beginning) {
    return switch (marker) {
      case 0xe0 -> beginning.startsWith("JFIF");
      case 0xe2 -> beginning.equals("ICC_PROFILE");
      case 0xee -> true;
      default -> marker < 0xe0;
    };
  }

  /// The end of the pixel data after a scan header: the next marker, except restart markers.
  private static int endOfScan(ByteBuffer in, int start) {
    for (int at = start; at + 1 < in.limit(); at++) {
      int next = u8(in, at + 1);
      if (u8(in, at) == 0xff && next != 0 && (next < 0xd0 || next > 0xd7)) {
        return at;
      }
    }
    return in.limit();
  }

  /// An Exif segment with only the orientation of a photo; empty if the photo is upright.
  private static byte[] direction(ByteBuffer segment) {
    int orientation = 1;
    try {
      orientation = orientation(segment);
    } catch (IndexOutOfBoundsException _) {
      // The segment is damaged or is not Exif, so the default orientation applies.
    }
    return orientation < 2 || orientation > 8
        ? new byte[0]
        : ByteBuffer.allocate(36)
            .putShort((short) 0xffe1)
            .putShort((short) 34)
            .put(new byte[] {'E', 'x', 'i', 'f', 0, 0, 'M', 'M', 0, 42})
            .putInt(8)
            .putShort((short) 1)
            .putShort((short) ORIENTATION)
            .putShort((short) 3)
            .putInt(1)
            .putShort((short) orientation)
            .array();
  }

  private static int orientation(ByteBuffer segment) {
    int start = 10;
    if (!Picture.text(segment.array(), segment.arrayOffset() + 4, 4).equals("Exif")) {
      return 1;
    }
    segment.order(segment.get(start) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
    int list = start + segment.getInt(start + 4);
    int entries = Short.toUnsignedInt(segment.getShort(list));
    for (int i = 0; i < entries; i++) {
      int entry = list + 2 + 12 * i;
      if (Short.toUnsignedInt(segment.getShort(entry)) == ORIENTATION) {
        return segment.getShort(entry + 8);
      }
    }
    return 1;
  }

  private static int u8(ByteBuffer in, int at) {
    return Byte.toUnsignedInt(in.get(at));
  }
}
