package dev.parley.cli;

import dev.parley.node.site.GeneratedSection;

/// The [CommandReference] in the documentation. Embedded nodes load this class too, so it must load
/// without the libraries of the command line.
public final class CommandsSection implements GeneratedSection {

  @Override
  public String name() {
    return "commands";
  }

  @Override
  public String markdown() {
    try {
      return CommandReference.markdown();
    } catch (LinkageError missingLibrary) {
      return "This node runs inside another program, without the libraries of the command line."
          + " `parley --help` lists the commands.";
    }
  }
}
