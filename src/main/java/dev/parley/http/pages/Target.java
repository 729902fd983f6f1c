package dev.parley.http.pages;

/** Where the documentation is read, which decides how its pages name each other. */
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

  /** The address of a page in a link of another one. */
  abstract String page(String from, String name);

  /** The address of a file, such as the style sheet. */
  abstract String file(String from, String name);
}
