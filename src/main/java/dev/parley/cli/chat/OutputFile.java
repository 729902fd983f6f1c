package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file that a command writes. An existing one is replaced only on request. */
final class OutputFile {

  private final Argument<Path> file;
  private final Argument<Boolean> replace;

  OutputFile(Command command) {
    file = command.parameter("FILE", Path.class);
    replace = command.flag("--replace", "Replace the file if it exists.");
  }

  /** Throws before any work is done if the file can't be written. */
  Path checked() {
    Path path = file.get();
    if (Files.exists(path) && !Files.isRegularFile(path)) {
      throw new Failure(path + " is not a regular file");
    } else if (Files.exists(path) && !replace.get()) {
      throw new Failure(path + " exists already; --replace replaces it");
    } else if (!Files.isWritable(path.toAbsolutePath().getParent())) {
      throw new Failure("cannot write " + path + ": its directory is missing or read-only");
    }
    return path;
  }
}
