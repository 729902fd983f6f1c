package dev.parley.cli.shell;

import java.nio.file.Path;

/** The data directory that a command uses without {@code --data}. */
public final class DataDirectory {

  /** The first sentence in the help of {@code --data}. */
  public static final String HELP =
      "The node's data directory (default: PARLEY_DATA, or else ./data).";

  private DataDirectory() {}

  /** The node reads the same variable. The Debian package sets it for root. */
  public static Path byDefault() {
    String named = System.getenv("PARLEY_DATA");
    return Path.of(named == null || named.isEmpty() ? "data" : named);
  }
}
