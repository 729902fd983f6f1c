package dev.parley.base;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Recognizes a single emoji by its structure. It uses fixed ranges instead of Unicode tables, so
/// that all client versions agree, even about newer emoji.
public final class Emoji {

  public static final int MAX_BYTES = 64;

  private static final String SYMBOL =
      "[\\xa9\\xae\\x{203c}\\x{2049}\\x{2122}\\x{2139}\\x{2194}-\\x{21aa}\\x{231a}-\\x{23ff}"
          + "\\x{24c2}\\x{25aa}-\\x{27bf}\\x{2934}\\x{2935}\\x{2b05}-\\x{2b55}\\x{3030}\\x{303d}"
          + "\\x{3297}\\x{3299}\\x{1f000}-\\x{1f1e5}\\x{1f200}-\\x{1faff}]"
          + "\\x{fe0f}?[\\x{1f3fb}-\\x{1f3ff}]?";
  private static final String JOINED = SYMBOL + "(?:\\x{200d}" + SYMBOL + "){0,3}";
  private static final String KEYCAP = "[0-9#*]\\x{fe0f}?\\x{20e3}";
  private static final String COUNTRY = "[\\x{1f1e6}-\\x{1f1ff}]{2}";
  private static final String REGION = "\\x{1f3f4}[\\x{e0030}-\\x{e007a}]{3,7}\\x{e007f}";
  private static final Pattern ONE =
      Pattern.compile(String.join("|", JOINED, KEYCAP, COUNTRY, REGION));

  private Emoji() {}

  public static boolean isOne(String text) {
    return text.length() <= MAX_BYTES
        && text.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES
        && ONE.matcher(text).matches();
  }

  /// Removes the variation selectors, which keyboards add or leave out for the same emoji.
  public static String withoutSelectors(String emoji) {
    return emoji.replace("\ufe0f", "");
  }
}
