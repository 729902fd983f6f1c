package dev.parley.host;

import dev.parley.base.VisibleCharacters;
import dev.parley.client.content.IdentityBlob;
import java.nio.charset.StandardCharsets;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Fits an application's names into identities, so that no name can make a login fail.
final class DisplayName {

  private static final Pattern WHITESPACE =
      Pattern.compile("\\s+", Pattern.UNICODE_CHARACTER_CLASS);
  private static final Pattern GRAPHEME = Pattern.compile("\\X");

  private DisplayName() {}

  /// Removes invisible characters, and truncates the name at a grapheme boundary.
  static String of(String name) {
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
      if (bytes > IdentityBlob.NAME_BYTES) {
        break;
      }
      kept.append(grapheme);
    }
    return kept.toString().strip();
  }
}
