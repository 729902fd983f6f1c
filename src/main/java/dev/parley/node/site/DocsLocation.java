package dev.parley.node.site;

/// Where the documentation is served, which decides the form of its links. All links are relative,
/// since a node may be served below a prefix.
public enum DocsLocation {

  /// On a node: the index is `/docs`, and a page is `/docs/chapter/page`.
  NODE {
    @Override
    String page(String from, String name) {
      return file(from, name.equals(Documentation.INDEX) ? "docs" : "docs/" + name);
    }

    @Override
    String file(String from, String name) {
      return (from.contains("/") ? "../../" : "./") + name;
    }

    @Override
    String download(String from, String path) {
      return file(from, "docs/" + path);
    }
  },

  /// In exported static files.
  FILES {
    @Override
    String page(String from, String name) {
      return file(from, name + ".html");
    }

    @Override
    String file(String from, String name) {
      return from.contains("/") ? "../" + name : name;
    }

    @Override
    String download(String from, String path) {
      return file(from, path);
    }
  };

  /// The link from one page to another.
  abstract String page(String from, String name);

  /// The address of a file, such as the style sheet.
  abstract String file(String from, String name);

  /// The address of a file that lies among the pages, such as a test vector.
  abstract String download(String from, String path);
}
