package dev.parley.client.content;

import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Detects names that look alike (homoglyphs).
public final class Homoglyphs {

  /// Each entry is a Latin letter followed by the characters that look like it.
  private static final List<String> TWINS =
      List.of(
          "aаαɑ",
          "bьв",
          "cсϲ",
          "dԁ",
          "eеєҽ",
          "gɡ",
          "hһн",
          "iіιıӏl1|",
          "jјϳ",
          "kкκ",
          "mм",
          "nոп",
          "oоοօ0ᴏ",
          "pрρ",
          "qԛ",
          "rг",
          "sѕ",
          "tтτ",
          "uυսᴜ",
          "vνѵ",
          "wԝω",
          "xхχ",
          "yуγүʏ",
          "zᴢ");

  /// Matches the "(bot)" label. At the end of a name, [#of] has stripped the closing bracket.
  private static final Pattern BOT = Pattern.compile("\\p{Ps}bot(\\p{Pe}|$)");

  /// Marks, spaces, Unicode's default ignorable code points, and the blank Braille pattern.
  private static final String INVISIBLE =
      "[\\p{M}\\p{Cf}\\p{Z}\\s\\x{115F}\\x{1160}\\x{2065}\\x{2800}\\x{3164}\\x{FFA0}"
          + "\\x{FFF0}-\\x{FFF8}\\x{E0000}-\\x{E0FFF}]";

  private static final Map<Integer, String> LATIN = index(TWINS);

  /// Capitals of other alphabets that look like Latin ones, although their lower case does not.
  private static final Map<Integer, String> CAPITALS =
      index(
          List.of(
              "AᎪꓮ", "BΒᏴꓐ", "CᏟꓚ", "DᎠꓓ", "EΕᎬꓰ", "FϜꓝ", "GԌᏀꓖ", "HΗᎻꓧ", "Iǀꓲ", "JᎫꓙ", "KᏦꓗ",
              "LᏞꓡ", "MΜϺᎷꓟ", "NΝꓠ", "Oꓳ", "PᏢꓑ", "RᎡᏒꓣ", "SՏᏚꓢ", "TᎢꓔ", "Uꓴ", "VᏙꓦ", "WᎳᏔꓪ", "Xꓫ",
              "YΥᎩꓬ", "ZΖᏃꓜ"));

  private static final Pattern SUFFIX =
      Pattern.compile("(?<=[\\p{L}\\p{N}])[\\p{S}\\p{P}]*(\\p{Ps}.*)?$");

  private Homoglyphs() {}

  /// Returns the form in which taken names are compared. A note or a symbol at the end makes no new
  /// name.
  public static String skeleton(String name) {
    return SUFFIX.matcher(of(name)).replaceFirst("");
  }

  private static String toLatin(String text, Map<Integer, String> latin) {
    return text.codePoints()
        .mapToObj(letter -> latin.getOrDefault(letter, Character.toString(letter)))
        .collect(Collectors.joining());
  }

  private static Map<Integer, String> index(List<String> entries) {
    Map<Integer, String> latin = new HashMap<>();
    for (String twins : entries) {
      twins.codePoints().forEach(letter -> latin.put(letter, twins.substring(0, 1)));
    }
    return Map.copyOf(latin);
  }

  /// Normalizes a name, so that names that look alike give the same string.
  public static String of(String name) {
    String visible =
        Normalizer.normalize(name, Form.NFKD)
            .replaceAll(INVISIBLE, "")
            // Strips trailing punctuation, which is easy to overlook.
            .replaceFirst("(.)[\\p{P}\\p{Sk}]+$", "$1");
    return toLatin(toLatin(visible, CAPITALS).toLowerCase(Locale.ROOT), LATIN)
        .replace("rn", "m")
        .replace("vv", "w");
  }

  public static boolean imitatesBotMark(String name) {
    return BOT.matcher(of(name)).find();
  }
}
