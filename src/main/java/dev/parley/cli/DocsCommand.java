package dev.parley.cli;

import dev.parley.http.pages.DocumentationFiles;
import dev.parley.node.FailureText;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code parley docs}: writes the documentation as files. */
@Command(
    name = "docs",
    description = {
      "Write the documentation of this version as web pages.",
      "Any web server can serve them; a browser opens index.html without one."
    })
final class DocsCommand implements Runnable {

  @Spec private CommandSpec command;

  @Parameters(
      paramLabel = "DIR",
      description = "The directory to write to. Files of the same names are replaced.")
  private Path directory;

  @Override
  public void run() {
    try {
      int pages = DocumentationFiles.write(directory);
      command
          .commandLine()
          .getOut()
          .println(pages + " pages, beginning with " + directory.resolve("index.html"));
    } catch (IOException e) {
      throw new Failure("cannot write to " + directory + ": " + FailureText.of(e), e);
    }
  }
}
