package dev.parley.client.chat;

import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Detects names that look alike (homoglyphs). */
final class Lookalike {

  /** Each entry is a Latin letter followed by the characters that look like it. */
  private static final List<String> TWINS =
      List.of(
          "aаαɑ",
          "bьЬ",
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
          "oоοօ0",
          "pрρ",
          "qԛ",
          "rг",
          "sѕ",
          "tтτ",
          "uυս",
          "vνѵ",
          "wԝω",
          "xхχ",
          "yуγү",
          "zᴢ");

  private static final Map<Integer, String> LATIN = new HashMap<>();

  static {
    for (String twins : TWINS) {
      twins.codePoints().forEach(letter -> LATIN.put(letter, twins.substring(0, 1)));
    }
  }

  private Lookalike() {}

  /** Normalizes a name, so that names that look alike give the same string. */
  static String of(String name) {
    return Normalizer.normalize(name, Form.NFKD)
        .replaceAll("[\\p{M}\\p{Cf}\\s]", "")
        .toLowerCase(Locale.ROOT)
        .codePoints()
        .mapToObj(letter -> LATIN.getOrDefault(letter, Character.toString(letter)))
        .collect(Collectors.joining())
        .replace("rn", "m")
        .replace("vv", "w");
  }
}
