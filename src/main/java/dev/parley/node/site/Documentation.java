package dev.parley.node.site;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The pages of the documentation: the index and every page that it links to, in that order. A
/// heading of the index is the chapter of the pages below it.
public final class Documentation {

  static final String INDEX = "index";

  private static final String STORIES = "protocol/stories.json";

  private Documentation() {}

  /// Reads and renders all pages, which takes a few tenths of a second.
  public static List<Article> load(DocsLocation target) {
    Map<String, GeneratedSection> generated =
        ServiceLoader.load(GeneratedSection.class, Documentation.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .collect(Collectors.toMap(GeneratedSection::name, section -> section));
    MarkdownPage index = MarkdownPage.read(INDEX, target, generated);
    List<Article> articles = new ArrayList<>(List.of(index.render("")));
    index
        .chapters()
        .forEach((name, chapter) ->
            articles.add(MarkdownPage.read(name, target, generated).render(chapter)));
    return List.copyOf(articles);
  }

  /// Reads the files that the pages offer for download, by their paths below the documentation.
  static Map<String, byte[]> downloads(List<Article> articles) {
    return Stream.concat(
            Stream.of(STORIES), articles.stream().flatMap(article -> article.downloads().stream()))
        .distinct()
        .collect(Collectors.toMap(path -> path, path -> Resources.bytes("/docs/" + path)));
  }
}
