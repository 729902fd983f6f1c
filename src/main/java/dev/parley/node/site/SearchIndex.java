package dev.parley.node.site;

import dev.parley.node.site.Article.Section;
import io.vertx.core.json.JsonArray;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The search: its code, and the text of all pages. It is a script and not JSON, because pages
/// opened from the disk cannot use fetch. Addresses are relative to the script.
final class SearchIndex {

  static final String FILE = "docs-search.js";

  /// The search script, built from `docs-search.ts`. It is absent from a jar without the web
  /// client.
  private static final String CODE = "/web/client/" + FILE;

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
    String code =
        Resources.find(CODE).map(bytes -> new String(bytes, StandardCharsets.UTF_8)).orElse("");
    return (code + "parleySearch(" + pages.encode() + ");\n").getBytes(StandardCharsets.UTF_8);
  }
}
