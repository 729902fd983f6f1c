package dev.parley.client.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How a message describes a video or a sound. The first bytes decide, by the rules of the web
 * client's {@code file-format.ts}.
 *
 * @param width 0 for a sound
 * @param height 0 for a sound
 */
record Playable(int width, int height, long milliseconds) {

  static final long UNKNOWN_DURATION = 1;

  private static final Playable SOUND = new Playable(0, 0, UNKNOWN_DURATION);
  private static final Playable VIDEO = new Playable(640, 360, UNKNOWN_DURATION);
  private static final int HEAD_BYTES = 12;

  /** Pictures in the container of MP4. */
  private static final Pattern STILL_BRANDS =
      Pattern.compile("avi[fs]|hei[cxms]|hev[cxms]|m[is]f1|crx ");

  /** Empty if the content is neither a video nor a sound. It may block. */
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

  /** A tag, or the header of a frame of layer III. */
  private static boolean isMp3(String head) {
    return head.startsWith("ID3")
        || (head.length() > 1 && head.charAt(0) == 0xff && (head.charAt(1) & 0xe6) == 0xe2);
  }
}
