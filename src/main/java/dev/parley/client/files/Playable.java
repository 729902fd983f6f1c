package dev.parley.client.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/// The dimensions and duration of a video or audio attachment. The format is sniffed from the first
/// bytes, as in the web client's `file-format.ts`.
///
/// @param width 0 for audio
/// @param height 0 for audio
record Playable(int width, int height, long milliseconds) {

  static final long UNKNOWN_DURATION = 1;

  private static final Playable SOUND = new Playable(0, 0, UNKNOWN_DURATION);
  private static final Playable VIDEO = new Playable(640, 360, UNKNOWN_DURATION);
  private static final int HEAD_BYTES = 12;

  /// The MP4 brands of still images, such as AVIF and HEIC.
  private static final Pattern STILL_BRANDS =
      Pattern.compile("avi[fs]|hei[cxms]|hev[cxms]|m[is]f1|crx ");

  /// Describes a video or audio file; empty for other content. May block.
  static Optional<Playable> of(Slices content) throws IOException {
    byte[] first = content.read(0);
    String head =
        new String(first, 0, Math.min(first.length, HEAD_BYTES), StandardCharsets.ISO_8859_1);
    if (head.startsWith("ftyp", 4) && head.length() == HEAD_BYTES) {
      String brand = head.substring(8);
      return STILL_BRANDS.matcher(brand).matches()
          ? Optional.empty()
          : Optional.of(Mp4Boxes.describe(content, brand.equals("M4A ") ? SOUND : VIDEO));
    } else if (head.startsWith("\u001aE\u00df\u00a3")) {
      return Optional.of(VIDEO); // WebM
    }
    boolean isWav = head.startsWith("RIFF") && head.startsWith("WAVE", 8);
    return isWav || head.startsWith("OggS") || isMp3(head) ? Optional.of(SOUND) : Optional.empty();
  }

  /// Detects MP3 by an ID3 tag or a layer III frame header.
  private static boolean isMp3(String head) {
    return head.startsWith("ID3")
        || (head.length() > 1 && head.charAt(0) == 0xff && (head.charAt(1) & 0xe6) == 0xe2);
  }
}
