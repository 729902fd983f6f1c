package dev.parley.host;

import dev.parley.base.VisibleCharacters;
import dev.parley.client.content.IdentityBlob;
import dev.parley.protocol.Limits;
import java.nio.charset.StandardCharsets;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Fits an application's names and titles into records, so that none can make a call fail.
final class DisplayName {

  private static final Pattern WHITESPACE =
      Pattern.compile("\\s+", Pattern.UNICODE_CHARACTER_CLASS);
  private static final Pattern GRAPHEME = Pattern.compile("\\X");

  private DisplayName() {}

  static String of(String name) {
    return fit(name, IdentityBlob.NAME_BYTES);
  }

  static String ofGroup(String title) {
    return fit(title, Limits.TITLE_BYTES);
  }

  /// Removes invisible characters, and truncates the name at a grapheme boundary.
  private static String fit(String name, int maxBytes) {
    StringBuilder visible = new StringBuilder();
    WHITESPACE
        .matcher(name)
        .replaceAll(" ")
        .codePoints()
        .filter(VisibleCharacters::contains)
        .forEach(visible::appendCodePoint);
    StringBuilder kept = new StringBuilder();
    int bytes = 0;
    for (String grapheme :
        GRAPHEME.matcher(visible.toString().strip()).results().map(MatchResult::group).toList()) {
      bytes += grapheme.getBytes(StandardCharsets.UTF_8).length;
      if (bytes > maxBytes) {
        break;
      }
      kept.append(grapheme);
    }
    return kept.toString().strip();
  }
}
