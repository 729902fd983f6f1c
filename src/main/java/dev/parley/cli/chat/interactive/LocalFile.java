package dev.parley.cli.chat.interactive;

import dev.parley.base.Malformed;
import dev.parley.client.files.FileUpload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file on this machine that somebody wants to send.
 *
 * @param text the text of the accompanying message; may be empty
 */
record LocalFile(Path path, String text) {

  private static final String HOME = "~/";

  /**
   * Parses a path followed by a text. The path may contain spaces, and the quotes or backslashes
   * that terminals insert when a file is dropped on them.
   */
  static LocalFile parse(String words) {
    String line = words.strip();
    int quote = line.isEmpty() || "'\"".indexOf(line.charAt(0)) < 0 ? -1 : line.charAt(0);
    int end = quote < 0 ? -1 : line.indexOf(quote, 1);
    if (end > 0) {
      return new LocalFile(path(line.substring(1, end)), line.substring(end + 1).strip());
    }
    for (end = line.length(); end > 0; end = line.lastIndexOf(' ', end - 1)) {
      Path path = path(line.substring(0, end).replace("\\ ", " "));
      if (Files.isRegularFile(path)) {
        return new LocalFile(path, line.substring(end).strip());
      }
    }
    throw new Malformed("there is no file " + line);
  }

  private static Path path(String text) {
    return text.startsWith(HOME)
        ? Path.of(System.getProperty("user.home"), text.substring(HOME.length()))
        : Path.of(text);
  }

  /** Prepares the file for sending. */
  FileUpload read() throws IOException {
    return FileUpload.of(path);
  }
}
