package dev.parley.node.site;

import java.util.List;
import java.util.Set;

/// A page of the documentation, with its first heading as the title.
///
/// @param name the path of its file below the directory, without the extension
/// @param chapter empty for the index
/// @param html the content, without the shared layout
/// @param languages the languages in which its examples are offered
/// @param sections the first one is the page's beginning
/// @param downloads the test vectors that it links to, as paths below the documentation
public record Article(
    String name,
    String chapter,
    String title,
    String html,
    List<Language> languages,
    List<Section> sections,
    Set<String> downloads) {

  /// The text below one heading.
  ///
  /// @param level the level of the heading, from 1
  /// @param text the plain text, for the search
  public record Section(String anchor, int level, String title, String text) {}

  /// A language of the code examples.
  ///
  /// @param key the code fence's info string, with dashes between its words
  public record Language(String key, String title) {}

  public Article {
    languages = List.copyOf(languages);
    sections = List.copyOf(sections);
    downloads = Set.copyOf(downloads);
  }
}
