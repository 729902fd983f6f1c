package dev.parley.client.chat;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Limits;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The words of a search. A text matches if it contains all of them, also inside other words,
/// ignoring case and accents.
record SearchWords(List<String> folded) {

  /// The maximum length of a folded text, in UTF-16 code units.
  private static final int MAX_FOLDED = Limits.TEXT_BYTES;

  private static final Pattern SPACE = Pattern.compile("\\s+");
  private static final Pattern MARKS = Pattern.compile("\\p{M}+");

  static SearchWords parse(String words) {
    List<String> folded =
        Stream.of(SPACE.split(fold(words))).filter(word -> !word.isEmpty()).distinct().toList();
    if (folded.isEmpty()) {
      throw new MalformedException("words", "must not be empty");
    }
    return new SearchWords(folded);
  }

  boolean areIn(String words) {
    String text = fold(words);
    for (String word : folded) {
      if (!text.contains(word)) {
        return false;
      }
    }
    return true;
  }

  /// Folds case and removes accents. It uses upper case, which unifies more than lower case: "ß"
  /// becomes "SS", and both forms of sigma become one. Normalization expands some signs to whole
  /// words; if the text gets too long, its end is cut off.
  private static String fold(String text) {
    // Strips combining marks first, since normalization sorts each run of them in quadratic time.
    String decomposed =
        Normalizer.normalize(MARKS.matcher(text).replaceAll(""), Normalizer.Form.NFKD);
    String folded = MARKS.matcher(decomposed).replaceAll("").toUpperCase(Locale.ROOT);
    return folded.length() > MAX_FOLDED ? folded.substring(0, MAX_FOLDED) : folded;
  }
}
