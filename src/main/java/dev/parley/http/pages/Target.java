package dev.parley.http.pages;

/** Where the documentation is served, which decides the form of its links. */
public enum Target {
  /** On a node, by absolute paths. */
  NODE {
    @Override
    String page(String from, String name) {
      return name.equals(Documentation.INDEX) ? "/docs" : "/docs/" + name;
    }

    @Override
    String file(String from, String name) {
      return "/" + name;
    }
  },
  /** In files, by relative paths. */
  FILES {
    @Override
    String page(String from, String name) {
      return file(from, name + ".html");
    }

    @Override
    String file(String from, String name) {
      return from.contains("/") ? "../" + name : name;
    }
  };

  /** The link from one page to another. */
  abstract String page(String from, String name);

  /** The address of a file, such as the style sheet. */
  abstract String file(String from, String name);
}
