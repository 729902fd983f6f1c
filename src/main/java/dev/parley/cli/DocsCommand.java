package dev.parley.cli;

import dev.parley.base.failure.FailureText;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.node.site.DocumentationFiles;
import java.io.IOException;
import java.nio.file.Path;

/// `parley docs`: writes the documentation as files.
final class DocsCommand extends Command implements Runnable {

  private final Argument<Path> directory =
      parameter(
          "DIR", Path.class, "The directory to write to. Files of the same names are replaced.");

  DocsCommand() {
    super(
        "Write the documentation of this version as web pages.",
        "Any web server can serve them; a browser opens index.html without one.");
  }

  @Override
  public void run() {
    try {
      int pages = DocumentationFiles.write(directory.get());
      out().println(pages + " pages, beginning with " + directory.get().resolve("index.html"));
    } catch (IOException e) {
      throw new Failure("cannot write to " + directory.get() + ": " + FailureText.of(e), e);
    }
  }
}
