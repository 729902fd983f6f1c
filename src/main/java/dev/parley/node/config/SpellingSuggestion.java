package dev.parley.node.config;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/// Finds the name that was probably meant by a misspelled one.
final class SpellingSuggestion {

  private static final int MAX_DISTANCE = 2;

  private SpellingSuggestion() {}

  /// Suggests a setting with the same name in another table, or else one with a similar spelling.
  static Optional<String> of(String name, Set<String> names) {
    return names.stream()
        .filter(candidate -> last(candidate).equals(last(name)))
        .min(Comparator.comparingInt(candidate -> distance(name, candidate)))
        .or(() -> typo(name, names));
  }

  /// A name that differs in at most two letters.
  static Optional<String> typo(String name, Set<String> names) {
    return names.stream()
        .filter(candidate -> distance(name, candidate) <= MAX_DISTANCE)
        .min(Comparator.comparingInt(candidate -> distance(name, candidate)));
  }

  private static String last(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /// The Levenshtein distance.
  private static int distance(String a, String b) {
    int[] row = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replaced = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[b.length()];
  }
}
