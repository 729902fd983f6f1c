package dev.parley.crypto;

import java.util.List;
import java.util.function.Predicate;
import org.web3j.crypto.MnemonicUtils;

/// Finds the recovery words that are closest to a misspelled one.
final class WordCorrections {

  private static final int SUGGESTIONS = 3;
  private static final int TYPOS = 2;

  /// The length of the prefix that uniquely identifies a recovery word.
  private static final int UNIQUE_LETTERS = 4;

  private WordCorrections() {}

  static List<String> of(String typed) {
    for (int typos = 1; typos <= TYPOS; typos++) {
      int allowed = typos;
      List<String> found = find(word -> isWithin(allowed, typed, word));
      if (!found.isEmpty()) {
        return found;
      }
    }
    return find(word -> word.regionMatches(0, typed, 0, UNIQUE_LETTERS));
  }

  private static List<String> find(Predicate<String> isValid) {
    return MnemonicUtils.getWords().stream().filter(isValid).limit(SUGGESTIONS).toList();
  }

  /// Whether two words are within an edit distance, counting substitutions, insertions, deletions
  /// and transpositions.
  private static boolean isWithin(int typos, String a, String b) {
    if (Math.abs(a.length() - b.length()) > typos) {
      return false;
    } else if (a.isEmpty() || b.isEmpty()) {
      return true;
    } else if (a.charAt(0) == b.charAt(0)) {
      return isWithin(typos, a.substring(1), b.substring(1));
    }
    boolean isSwapped = a.regionMatches(0, b, 1, 1) && a.regionMatches(1, b, 0, 1);
    return isWithin(typos - 1, a.substring(1), b.substring(1))
        || isWithin(typos - 1, a, b.substring(1))
        || isWithin(typos - 1, a.substring(1), b)
        || isSwapped && isWithin(typos - 1, a.substring(2), b.substring(2));
  }
}
