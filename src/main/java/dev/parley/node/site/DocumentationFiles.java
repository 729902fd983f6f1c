package dev.parley.node.site;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Exports the documentation as static files, for a web server or for reading offline.
public final class DocumentationFiles {

  private static final List<String> SHARED =
      List.of(PageLayout.SCRIPT, PageLayout.STYLE, PageLayout.ICON);

  private DocumentationFiles() {}

  /// Writes all files into a directory, and creates it if it is missing. Files of the same names
  /// are replaced.
  ///
  /// @return the number of pages
  public static int write(Path directory) throws IOException {
    List<Article> articles = Documentation.load(DocsLocation.FILES);
    Map<String, byte[]> files = new LinkedHashMap<>();
    PageLayout layout = new PageLayout(articles, DocsLocation.FILES, "");
    for (int i = 0; i < articles.size(); i++) {
      files.put(
          DocsLocation.FILES.page(Documentation.INDEX, articles.get(i).name()),
          layout.page(i).getBytes(StandardCharsets.UTF_8));
    }
    files.put(SearchIndex.FILE, SearchIndex.of(articles, DocsLocation.FILES));
    files.put("openapi.json", Resources.bytes("/openapi.json"));
    files.putAll(Documentation.downloads(articles));
    SHARED.forEach(name -> files.put(name, Resources.bytes("/web/" + name)));
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Path path = directory.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.write(path, file.getValue());
    }
    return articles.size();
  }
}
