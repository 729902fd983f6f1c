package dev.parley.client.files;

import dev.parley.base.LateInit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Reads the size and duration of an MP4 file from its boxes (ISO/IEC 14496-12).
final class Mp4Boxes {

  /// The maximum number of boxes to parse, across all nesting levels.
  private static final int MAX_BOXES = 256;

  private static final long MAX_DURATION_MS = 0xffff_ffffL;
  private static final int HEADER_BYTES = 8;
  private static final int LONG_HEADER_BYTES = 16;

  /// How many bytes are read from a movie or track header: enough for all fields that are used.
  private static final int FIELD_BYTES = 96;

  private final Slices content;
  private int boxes;
  private int sliceIndex = -1;
  @LateInit private byte[] slice;

  private int width;
  private int height;
  private long milliseconds = Playable.UNKNOWN_DURATION;

  private Mp4Boxes(Slices content) {
    this.content = content;
  }

  /// Reads the dimensions and duration, using the fallback for missing values. An audio file is
  /// never reclassified as video.
  static Playable describe(Slices content, Playable fallback) throws IOException {
    Mp4Boxes file = new Mp4Boxes(content);
    file.walk("", 0, content.size());
    return fallback.width() > 0 && file.width > 0
        ? new Playable(file.width, file.height, file.milliseconds)
        : new Playable(fallback.width(), fallback.height(), file.milliseconds);
  }

  /// Visits the boxes of a range, up to the first that does not fit into it.
  private void walk(String parent, long from, long to) throws IOException {
    long at = from;
    while (to - at >= HEADER_BYTES && boxes < MAX_BOXES) {
      boxes++;
      ByteBuffer header = read(at, to, LONG_HEADER_BYTES);
      long declared = Integer.toUnsignedLong(header.getInt(0));
      boolean extendsToEnd = declared == 0;
      boolean hasLongSize = declared == 1;
      long size = hasLongSize ? header.getLong(8) : declared;
      if (extendsToEnd) {
        size = to - at;
      }
      int headerBytes = hasLongSize ? LONG_HEADER_BYTES : HEADER_BYTES;
      if (size < headerBytes || size > to - at) {
        return;
      }
      String path = parent + '/' + new String(header.array(), 4, 4, StandardCharsets.ISO_8859_1);
      long body = at + headerBytes;
      at += size;
      switch (path) {
        case "/moov", "/moov/trak" -> walk(path, body, at);
        case "/moov/mvhd" -> readMovie(read(body, at, FIELD_BYTES));
        case "/moov/trak/tkhd" -> readTrack(read(body, at, FIELD_BYTES));
        default -> {}
      }
    }
  }

  /// Reads the duration from the movie header. Version 1 has 64-bit times, and all ones means
  /// unknown.
  private void readMovie(ByteBuffer box) {
    boolean isLong = box.get(0) == 1;
    long perSecond = Integer.toUnsignedLong(box.getInt(isLong ? 20 : 12));
    long ticks = isLong ? box.getLong(24) : Integer.toUnsignedLong(box.getInt(16));
    if (perSecond > 0 && ticks > 0 && ticks != 0xffff_ffffL) {
      long duration = Math.round(1_000.0 * ticks / perSecond);
      milliseconds =
          duration < 1 || duration > MAX_DURATION_MS ? Playable.UNKNOWN_DURATION : duration;
    }
  }

  /// Reads the dimensions from the first track that has any, applying the rotation matrix of
  /// portrait videos.
  private void readTrack(ByteBuffer box) {
    int matrix = box.get(0) == 1 ? 52 : 40;
    int across = Short.toUnsignedInt(box.getShort(matrix + 36));
    int down = Short.toUnsignedInt(box.getShort(matrix + 40));
    if (width == 0 && across > 0 && down > 0) {
      boolean isTurned = box.getInt(matrix) == 0 && box.getInt(matrix + 4) != 0;
      width = isTurned ? down : across;
      height = isTurned ? across : down;
    }
  }

  /// Reads bytes from a position, zero-padded beyond the end.
  private ByteBuffer read(long from, long end, int length) throws IOException {
    byte[] bytes = new byte[length];
    for (int i = 0; i < length && from + i < end; i++) {
      int index = (int) ((from + i) / Slices.BYTES);
      if (index != sliceIndex) {
        slice = content.read(index);
        sliceIndex = index;
      }
      bytes[i] = slice[(int) (from + i - Slices.start(index))];
    }
    return ByteBuffer.wrap(bytes);
  }
}
