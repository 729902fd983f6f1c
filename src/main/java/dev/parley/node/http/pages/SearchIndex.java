package dev.parley.node.http.pages;

import dev.parley.node.http.pages.Article.Section;
import io.vertx.core.json.JsonArray;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The search index: the text of all pages. It is a script and not JSON, because pages opened from
 * the disk cannot use fetch. Addresses are relative to the script.
 */
final class SearchIndex {

  static final String FILE = "docs-search.js";

  private SearchIndex() {}

  static byte[] of(List<Article> articles, DocsLocation target) {
    JsonArray pages = new JsonArray();
    for (Article article : articles) {
      JsonArray sections = new JsonArray();
      for (Section section : article.sections()) {
        sections.add(new JsonArray(List.of(section.anchor(), section.title(), section.text())));
      }
      String address = target.page(Documentation.INDEX, article.name());
      pages.add(new JsonArray(List.of(address, article.chapter(), sections)));
    }
    return ("parleySearch(" + pages.encode() + ");\n").getBytes(StandardCharsets.UTF_8);
  }
}
