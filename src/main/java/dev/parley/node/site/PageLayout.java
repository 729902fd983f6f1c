package dev.parley.node.site;

import dev.parley.node.site.Article.Language;
import dev.parley.node.site.Article.Section;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The HTML around an article: header, chapter tree, and links to the previous and next page.
final class PageLayout {

  /// Allows the node's own styles, images and scripts. Scripts run in a sandbox, so they cannot
  /// read the web client's storage.
  static final String POLICY =
      "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self';"
          + " img-src 'self' data:;"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " sandbox allow-scripts allow-popups allow-popups-to-escape-sandbox";

  static final String SCRIPT = "docs.js";
  static final String STYLE = "style.css";
  static final String ICON = "favicon.svg";

  /// Chapters whose examples are for users of this node; other chapters are for operators.
  private static final Set<String> FOR_USERS = Set.of("start", "build");

  private final List<Article> all;
  private final DocsLocation target;
  private final String pageCode;

  /// @param pageCode the secret by which a node recognizes its own pages; empty in exported files
  PageLayout(List<Article> all, DocsLocation target, String pageCode) {
    this.all = all;
    this.target = target;
    this.pageCode = pageCode;
  }

  String page(int number) {
    Article article = all.get(number);
    String title = article.title().equals("Parley") ? "Parley" : article.title() + " - Parley";
    return String.format(
        Locale.ROOT,
        """
        <!doctype html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <title>%s</title>
        <link rel="icon" href="%s" type="image/svg+xml">
        <link rel="stylesheet" href="%s">
        <script src="%s" data-index="%s" data-code="%s" defer></script>
        </head>
        <body>
        <a class="skip" href="#content">Skip to content</a>
        %s<div class="page">
        <div class="side">
        <div class="tools"><button type="button" class="contents" popovertarget="tree">Contents</button></div>
        %s</div>
        <main id="content"%s>
        %s%s%s</main>
        </div>
        </body>
        </html>
        """,
        escape(title),
        file(article, ICON),
        file(article, STYLE),
        file(article, SCRIPT),
        file(article, SearchIndex.FILE),
        pageCode,
        header(article),
        tree(article),
        isForUsers(article) ? " data-examples" : "",
        languages(article),
        article.html(),
        neighbours(number));
  }

  private boolean isForUsers(Article article) {
    return target == DocsLocation.NODE && FOR_USERS.contains(article.name().split("/")[0]);
  }

  private String file(Article article, String name) {
    return target.file(article.name(), name);
  }

  private String header(Article article) {
    String docs = target.page(article.name(), Documentation.INDEX);
    boolean isOnNode = target == DocsLocation.NODE;
    String home = file(article, "");
    return String.format(
        Locale.ROOT,
        """
        <header><a class="name" href="%s"><img src="%s" alt="" width="28" height="28"><span>Parley</span></a>
        <nav aria-label="Parley">%s<a href="%s" aria-current="page">Documentation</a>%s</nav></header>
        """,
        isOnNode ? home : docs,
        file(article, ICON),
        isOnNode ? "<a href=\"" + home + "\">Chats</a>" : "",
        docs,
        isOnNode ? "<a href=\"" + home + "#server\">Server status</a>" : "");
  }

  /// The navigation tree. The current chapter is expanded, and the current page lists its sections.
  private String tree(Article shown) {
    StringBuilder html =
        new StringBuilder("<nav id=\"tree\" popover aria-label=\"Documentation\">\n<ul>\n");
    String chapter = "";
    for (Article article : all) {
      if (!article.chapter().equals(chapter)) {
        chapter = article.chapter();
        html.append("</ul>\n<details")
            .append(chapter.equals(shown.chapter()) ? " open" : "")
            .append("><summary>")
            .append(escape(chapter))
            .append("</summary>\n<ul>\n");
      }
      html.append("<li>").append(link(shown, article)).append("</li>\n");
      if (isLastOfChapter(article) && !chapter.isEmpty()) {
        html.append("</ul></details>\n<ul>\n");
      }
    }
    if (target == DocsLocation.NODE) {
      html.append("<li><a href=\"").append(file(shown, "api")).append("\">Try the API</a></li>\n");
    }
    return html.append("</ul>\n</nav>\n").toString().replace("<ul>\n</ul>\n", "");
  }

  private boolean isLastOfChapter(Article article) {
    int next = all.indexOf(article) + 1;
    return next == all.size() || !all.get(next).chapter().equals(article.chapter());
  }

  private String link(Article from, Article to) {
    String address = target.page(from.name(), to.name());
    if (from != to) {
      return String.format(Locale.ROOT, "<a href=\"%s\">%s</a>", address, escape(to.title()));
    }
    StringBuilder html =
        new StringBuilder(
                String.format(Locale.ROOT, "<a href=\"%s\" aria-current=\"page\">", address))
            .append(escape(to.title()))
            .append("</a>\n<ul>\n");
    for (Section section : to.sections()) {
      if (section.level() == 2 && !to.chapter().isEmpty()) {
        html.append("<li><a href=\"#")
            .append(section.anchor())
            .append("\">")
            .append(escape(section.title()))
            .append("</a></li>\n");
      }
    }
    return html.append("</ul>\n").toString();
  }

  /// The language selector. It works without scripts: the style sheet hides the other languages.
  private static String languages(Article article) {
    if (article.languages().isEmpty()) {
      return "";
    }
    StringBuilder html =
        new StringBuilder("<fieldset class=\"languages\"><legend>Examples in</legend>\n");
    String checked = " checked";
    for (Language language : article.languages()) {
      html.append("<label><input type=\"radio\" name=\"language\" id=\"in-")
          .append(language.key())
          .append('"')
          .append(checked)
          .append("> ")
          .append(escape(language.title()))
          .append("</label>\n");
      checked = "";
    }
    return html.append("</fieldset>\n").toString();
  }

  private String neighbours(int number) {
    StringBuilder html = new StringBuilder("<nav class=\"beside\" aria-label=\"Other pages\">\n");
    if (number > 0) {
      html.append(neighbour(number, number - 1, "prev", "Previous"));
    }
    if (number + 1 < all.size()) {
      html.append(neighbour(number, number + 1, "next", "Next"));
    }
    return html.append("</nav>\n").toString();
  }

  private String neighbour(int from, int to, String relation, String word) {
    return String.format(
        Locale.ROOT,
        "<a rel=\"%s\" href=\"%s\"><span>%s</span> %s</a>\n",
        relation,
        target.page(all.get(from).name(), all.get(to).name()),
        word,
        escape(all.get(to).title()));
  }

  private static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
