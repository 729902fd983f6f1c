package dev.parley.client.media;

import java.util.ArrayList;
import java.util.List;

/// A block of a GIF: a frame or an extension.
///
/// @param label the label of an extension, 0 for a frame
record GifBlock(int start, int end, int label) {

  private static final int HEADER = 13;
  private static final int FRAME = 0x2c;
  private static final int EXTENSION = 0x21;

  boolean isFrame() {
    return label == 0;
  }

  /// The offset of the first block, after the header and the colour table.
  static int first(byte[] gif) {
    return HEADER + colours(u8(gif, 10));
  }

  /// The blocks up to the end of the GIF, or up to where it is cut off.
  static List<GifBlock> all(byte[] gif) {
    List<GifBlock> blocks = new ArrayList<>();
    int start = first(gif);
    while (u8(gif, start) == FRAME || u8(gif, start) == EXTENSION) {
      boolean isFrame = u8(gif, start) == FRAME;
      int end = isFrame ? start + 11 + colours(u8(gif, start + 9)) : start + 2;
      while (u8(gif, end) > 0) {
        end += 1 + u8(gif, end);
      }
      end++;
      if (end > gif.length) {
        break;
      }
      blocks.add(new GifBlock(start, end, isFrame ? 0 : u8(gif, start + 1)));
      start = end;
    }
    return blocks;
  }

  private static int colours(int flags) {
    return (flags & 0x80) == 0 ? 0 : 3 << (flags & 7) + 1;
  }

  /// An unsigned byte; 0 after the end of the file.
  private static int u8(byte[] gif, int at) {
    return at < gif.length ? Byte.toUnsignedInt(gif[at]) : 0;
  }
}
